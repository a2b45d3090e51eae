/** The scenarios’ questions in Japanese. */
import type { questions as english } from './en.ts'

export const questions: typeof english = {
  right: '予想どおりです。',
  wrong: (answer) => `残念。正解は「${answer}」です。`,
  election: { text: 'ほかのノードはどうしますか？', refuse: '拒否する', grant: '投票する', compete: '立候補する' },
  oneEdit: {
    text: (who) => `${who}にはフォロワーの確認がいくつ必要ですか？`,
    one: '1つ',
    two: '2つ',
    all: '4つすべて',
  },
  leaderGone: {
    text: (who) => `戻った${who}はどうしますか？`,
    leads: '再び率いる',
    campaigns: '立候補する',
    follows: '従う',
  },
  splitVote: { text: '何で決着がつきますか？', newTerm: '新しい任期', changedVote: '票の変更' },
  cutInTwo: { text: 'その後、リーダーは何人になりますか？', none: '0人', one: '1人', two: '2人' },
  keptList: { text: 'いつ合意されますか？', atOnce: 'すぐに', later: '別のスマホが起きてから' },
}
