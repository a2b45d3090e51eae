/** The texts of the snapshot scenario in Japanese. */
import type { snapshot as english } from './en.ts'

export const snapshot: typeof english = {
  crash: (who) =>
    `ログは無限には伸ばせないので、ノードは古いエントリを捨てます。他のノードがまだ必要としていたら？ ${who}をクラッシュさせてください。`,
  away: (who, index) =>
    `${who}は不在で、ログはエントリ${index}で終わっています。項目を3つ追加してください。リーダーがログを圧縮します。ここでは実際のタブよりずっと早く圧縮します。`,
  addButton: '項目をまとめて追加',
  compacted: (leader, index) =>
    `${leader}はエントリ${index}までをスナップショット（その時点のリスト）に置き換えました。項目をもう1つ追加してください。`,
  restart: (who, needed, leader, first) =>
    `${who}が次に必要なのはエントリ${needed}ですが、${leader}のログはエントリ${first}から始まります。${who}を戻してください。`,
  question: (who) => `${who}はどうやって追いつくでしょうか？`,
  answers: {
    entries: 'エントリを1つずつ',
    nothing: '追いつけない',
    snapshot: 'スナップショット、次にエントリ',
  },
  sends: (leader, index) =>
    `${leader}は捨てたエントリを送れないので、InstallSnapshotを送ります。スナップショットはlastIncludedIndex（${index}）までの全エントリの代わりです。`,
  installed: (who, index) =>
    `${who}はログとリストをスナップショットで置き換えました。スナップショットはコミット済みのエントリだけを含むので、commitIndexは一気に${index}になります。`,
  caughtUp: (who) => `${who}が追いつきました。スナップショットより後のエントリは、通常のAppendEntriesで届きます。`,

  takes: (who, index) => `${who}がエントリ${index}までのスナップショットを作りました。`,
  asks: (who, to) => `${who}が${to}に、スナップショットをどこまで持っているか尋ねます。`,
  transfers: (who, to) => `${who}が${to}にスナップショットを送ります。`,
  installs: (who, index) => `${who}がエントリ${index}までのスナップショットをインストールしました。`,
  label: 'スナップショット',
  covers: (index) => `エントリ${index}まではスナップショットに置き換えられました`,
}
