/** The texts of the figure-8 scenario in Japanese. */
import type { figure8 as english } from './en.ts'

export const figure8: typeof english = {
  minority: (old, follower, item) =>
    `${old}が任期1のリーダーで、ネットワークは分断されています。インデックス2の「${item}」は${follower}にしか届いていません。このシナリオでは、AppendEntriesが運ぶエントリは最大1つです。`,
  rival: (rival) =>
    `反対側で${rival}が任期2を獲得し、インデックス2に別のエントリを書きます。それが誰にも届かないうちに${rival}は切り離され、ほかの4つは再びつながります。`,
  again: (old, voters, item) =>
    `${old}が任期3で再びリーダーになり、インデックス3に空のエントリを書きます。先に「${item}」を${voters}へ複製する必要があり、そのエントリの任期は1のままです。`,
  majority: (voters, item) =>
    `「${item}」は過半数にあります（matchIndexを参照）が、commitIndexは1のままです。リーダーが複製を数えるのは、自分の任期のエントリだけだからです。任期3のエントリが${voters}に届く前に、ネットワークが再び分断されます。`,
  question: (voters, rival, item) =>
    `${rival}には「${item}」がありません。それを持つ${voters}は、${rival}に投票するでしょうか？`,
  refuse: 'いいえ、拒否します',
  grant: 'はい、投票します',
  votes: (voters, rival) =>
    `${rival}はlastLogTerm 2で投票を求め、${voters}のログは任期1で終わっています。最後の任期が大きいログのほうが新しいとみなされるので、どちらも${rival}に投票します。`,
  overwritten: (old, rival, item) =>
    `${rival}がリーダーになり、過半数が保存していた「${item}」を上書きします。コミットはされていなかったので、${old}のタブはまだ待っていて、この編集を新しいエントリとして送り直します。`,
  safe: (old, rival, item) =>
    `${rival}は、自分の任期のエントリが過半数に届いた今、初めてインデックス2をコミットします。「${item}」も同じ条件で安全になったはずです。${old}の任期3のエントリを持つ過半数は、${rival}に投票しないからです。`,
}
