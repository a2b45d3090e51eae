/** The texts of the log-repair scenario in Japanese. */
import type { logRepair as english } from './en.ts'

export const logRepair: typeof english = {
  conflict: (who) =>
    `${who}は任期1のリーダーでしたが分断されたため、エントリ2と3はコミットされていません。ほかのノードは同じ位置に任期2のエントリを持っています。`,
  guess: (leader, who) =>
    `${leader}はエントリを3つ持って任期3に当選し、全員が同じものを持つと仮定してnextIndexを4から始めました。${who}は応答していないので、matchIndexは0のままです。`,
  check: 'AppendEntriesは毎回、nextIndexの直前のエントリを示します。ここではprevLogIndexが3、prevLogTermが2です。',
  mend: '分断を修復してください。',
  question: (who) => `${who}のエントリ3は任期1です。このメッセージが届くとどうしますか？`,
  accepts: 'エントリ3があるので受け入れる',
  rejects: '拒否して、ログはそのままにする',
  deletes: 'すぐにエントリ2と3を削除する',
  rejected: (who) =>
    `フォロワーになった${who}は拒否し、ログはそのままです。エントリ3の任期が2ではなく1だからです。応答は、そのエントリと任期をヒントとして伝えます。`,
  stepsBack: (leader, who) =>
    `${leader}は${who}のnextIndexを4から2に戻して再送します。論文の基本ルールでは1つずつ戻りますが、ヒントがあるので任期2をまとめて飛ばせます。`,
  overwritten: (leader, who) =>
    `どちらのログもエントリ1は任期1なので、今度は検査に通ります。${who}は自分のエントリ2以降を削除し、代わりに${leader}のエントリを保存します。`,
  matches: (who, index) =>
    `${who}のmatchIndexは${index}になりました。上書きされるのは、コミットされていないエントリだけです。`,
  resent: (who) => `${who}のタブが項目を送り直し、新しいエントリになりました。`,
}
