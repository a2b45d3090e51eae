/** The inspector’s texts in Japanese. */
import type * as english from './en.ts'

export const inspector: typeof english.inspector = {
  title: 'インスペクター',
  close: 'インスペクターを閉じる',
  shows: (name) => `インスペクターに${name}を表示しています。`,
  messages: 'メッセージ',
  allMessages: 'すべてのメッセージ',
  noMessages: 'メッセージはまだありません。',
  inFlight: '送信中',
  delivered: '到着済み',
  lost: '未着',
  unknown: '到着の記録なし',
  notSent: '未送信',
  route: (from, to) => `${from}から${to}へ`,
  onArrival: (sentence) => `到着時：${sentence}`,
  withheld: '結果は質問のあとでここに表示されます。',
  timer: '選挙タイマー',
  noTimer: '停止中',
  lastKnown: '最後に記録された値です。',
  unknownNode: 'この時点のこのノードの状態は記録にありません。',
  entry: (index, term) => `インデックス${index}、任期${term}`,
  more: (count) => `ほか${count}件`,
  bytes: (count) => `${count}バイト`,
}

export const reasons: typeof english.reasons = {
  lost: (who) => `記録の中では、このメッセージは${who}に届きません。`,
  unknown: (who) => `${who}が受理または拒否する理由は記録にありません。`,
  staleTerm: (who, term) => `${who}のcurrentTermはすでに${term}なので、拒否します。`,
  granted: (who) => `${who}はこの任期でほかに投票しておらず、候補者のログも自分と同等以上に新しいので、投票します。`,
  wouldGrant: (who) =>
    `送信元のログは自分と同等以上に新しいので、${who}は投票できると答えますが、事前投票は約束ではありません。`,
  alreadyVoted: (who, other) => `${who}はこの任期ですでに${other}に投票しているので、拒否します。`,
  logBehind: (who, index, term) =>
    `${who}のログのほうが新しい（末尾はインデックス${index}、任期${term}）ので、拒否します。`,
  hasLeader: (who) => `${who}はまだリーダーがいると考えているので、投票しません。`,
  noEntry: (who, index, last) =>
    `${who}のログはインデックス${last}までで、prevLogIndex ${index}にエントリがないので、拒否します。`,
  otherTerm: (who, index, term) =>
    `${who}のインデックス${index}のエントリは任期${term}で、prevLogTermと異なるので、拒否します。`,
  heartbeat: (who) => `${who}のログはprevLogIndexで一致するので、ハートビートを受理します。`,
  appended: (who, index) =>
    `${who}のログはprevLogIndexで一致するので受理し、インデックス${index}までエントリを追加します。`,
  proposed: (who, index) => `${who}はリーダーなので、コマンドをログのインデックス${index}まで追加します。`,
  overwrote: (who, index) =>
    `${who}のログはprevLogIndexで一致するので受理し、インデックス${index}以降の競合するエントリをリーダーのもので置き換えます。`,
  hadEntries: (who) => `${who}は受理しますが、これらのエントリはすでに持っています。`,
  snapshotInstalled: (who, index) =>
    `${who}にはリーダーのインデックス${index}のエントリがないので、ログと状態をスナップショットで置き換えます。`,
  snapshotNotNeeded: (who) => `${who}はスナップショットの最後のエントリをすでに持っているので、必要としません。`,
  snapshotIncomplete: (who, bytes) => `${who}はスナップショットを${bytes}バイト受け取っており、残りを待ちます。`,
  snapshotContinues: (who, bytes) => `${who}は、フォロワーがスナップショットを${bytes}バイト持っていると知ります。`,
  steppedDown: (who, term) => `${who}はより新しい任期${term}を知って採用し、フォロワーになります。`,
  outdated: (who) => `すでに不要になった要求への応答なので、${who}は無視します。`,
  voteRefused: (who) => `voteGrantedがfalseなので、${who}の票は増えません。`,
  voteCounted: (who, votes, needed) => `${who}の票は${votes}票になり、過半数には${needed}票が必要です。`,
  elected: (who, votes) => `${who}は過半数の${votes}票を得て、リーダーになります。`,
  preVoteWon: (who, votes) => `${who}は事前投票で過半数の${votes}票を得て、選挙を始めます。`,
  matched: (who, index) => `フォロワーがそこまでログを保存したので、${who}はそのmatchIndexを${index}に上げます。`,
  committed: (who, index, commit) =>
    `${who}はこのフォロワーのmatchIndexを${index}に上げ、現在の任期のエントリが過半数に届いたのでcommitIndexを${commit}に上げます。`,
  earlierTerm: (who, index, term) =>
    `エントリ${index}は過半数にありますが任期${term}のもので、リーダーは自分の任期のエントリしか複製数を数えないため、${who}はコミットしません。`,
  confirmed: (who, index) =>
    `${who}はこのフォロワーのログがインデックス${index}まで一致するとすでに知っているので、応答は稼働中であることだけを示します。`,
  steppedBack: (who, index) => `フォロワーのログが一致しなかったので、${who}はnextIndexを${index}にして再試行します。`,
  rejectionIgnored: (who) => `エントリかスナップショットをすでに送信中なので、${who}はnextIndexを戻しません。`,
  refused: (who) => `${who}はこの要求を処理できないので、拒否を返します。`,
  campaigned: (who) => `リーダーに求められたので、${who}はすぐに選挙を始めます。`,
  received: (who) => `${who}が受け取りますが、論文にはこのメッセージの受理や拒否の規則はありません。`,
}
