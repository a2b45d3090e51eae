/** The texts of the membership scenario in Japanese. */
import type { membership as english } from './en.ts'

export const membership: typeof english = {
  open: (majority, voters, who) =>
    `投票するタブは3つなので、過半数は${voters}つのうち${majority}つです。4つ目のタブ、${who}でリストを開いてください。`,
  openButton: (who) => `${who}を開く`,
  notMember: (who) =>
    `${who}のログは空で、まだメンバーではありません。メンバー一覧（構成）は、ログのエントリによってのみ変わります。`,
  learner: (who, majority, voters) =>
    `リーダーは${who}をラーナーとして追加しました。エントリは受け取りますが、投票権はありません。過半数は${voters}つのうち${majority}つなので、コミットは${who}を待ちません。`,
  caughtUp: (who) => `${who}が追いつきました。次にリーダーは、${who}に投票権を与える構成を追加します。`,
  question: 'そのエントリのコミットには、いくつのノードの保存が必要でしょうか？',
  someOf: (some, of) => `${of}つのうち${some}つ`,
  appended: (majority, voters) =>
    `構成はコミット時ではなく、追加された時点で有効になります。このエントリにはすでに${voters}つのうち${majority}つが必要です。次の変更はそのコミットを待ちます。`,
  leave: (who, leaver) => `変更がコミットされ、${who}は投票メンバーになりました。次は${leaver}を離脱させてください。`,
  leaveButton: (who) => `${who}を離脱させる`,
  removed: (who, majority, voters) =>
    `${who}が外され、過半数は${voters}つのうち${majority}つです。投票メンバーは1つずつ変わるので、新旧の過半数は必ず重なり、1つの任期にリーダーが2つ生まれることはありません。`,

  opens: (who) => `${who}が初めてリストを開きました。`,
  appends: (who, majority, voters) =>
    `${who}が新しいメンバー一覧を追加しました。過半数は${voters}つのうち${majority}つです。`,
  joining: '参加中',
  openedMark: '参加',
}
