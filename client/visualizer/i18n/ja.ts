/** The texts of the viewer in Japanese. */
import type { NarrationTexts, CampaignReason, VoteRefusalReason } from '../playback/narration-en.ts'
import type { VisualizerTexts } from './en.ts'
import { figure8 } from './figure-8/ja.ts'
import { inspector, reasons } from './inspector/ja.ts'
import { logRepair } from './log-repair/ja.ts'
import { membership } from './membership/ja.ts'
import { questions } from './questions/ja.ts'
import { snapshot } from './snapshot/ja.ts'

const list = (parts: readonly string[]): string => parts.join('、')

function why(who: string, reason: CampaignReason): string {
  switch (reason.is) {
    case 'no-leader':
      return `${who}はリーダーを待っています。`
    case 'never-heard':
      return `${who}は、選挙タイマーが切れるまでリーダーからの通信を受けませんでした。`
    case 'transfer':
      return `${who}は、次のリーダーになるよう伝えられました。`
    case 'would-win':
      return `${who}は、過半数が投票してくれるとわかりました。`
    case 'did-not-win':
      return `${who}は、${reason.ms} ms 以内に任期${reason.term}を獲得できませんでした。`
    case 'silence':
      return `${who}には、${reason.ms} ms の間、リーダーからの通信がありませんでした。`
    case 'leader-gone':
      return `${who}には、${reason.name}がいなくなったと伝えられました。`
  }
}

function whyNot(reason: VoteRefusalReason): string {
  switch (reason.is) {
    case 'later-term':
      return `すでに任期${reason.term}です`
    case 'own-vote':
      return `任期${reason.term}では自分に投票しています`
    case 'other-vote':
      return `任期${reason.term}では${reason.name}に投票しました`
    case 'newer-log':
      return '自分のログのほうが新しいためです'
  }
}

const UNTYPED = {
  noop: '最初の空のエントリ',
  configuration: '新しいメンバー一覧',
  level: 'すべてのタブが理解するバージョン',
  checksum: 'リストのチェックサム',
  command: '変更1件',
} as const

const narration: NarrationTexts = {
  space: '',
  list,
  node: (nth) => `ノード${nth}`,
  somebody: '誰か',
  nobody: '（なし）',
  edit: (text, count) => {
    if (count === 1) return text === '' ? '変更1件' : `「${text}」`
    return text === '' ? `変更${count}件` : `「${text}」ほか${count - 1}件`
  },
  untyped: (kind) => UNTYPED[kind],
  entry: (index) => `エントリ${index}`,

  turns: {
    isGone: (who) => `${who}がいなくなりました。`,
    isBack: (who, term) => `${who}がフォロワーとして戻りました。任期${term}です。`,
    handsOver: (who, to) => `${who}が${to}に、次のリーダーになるよう頼みます。`,
    asksForVotes: (who, reason, term) => `${why(who, reason)}任期${term}への投票を求めます。`,
    asksWhether: (who, reason, term) => `${why(who, reason)}任期${term}で勝てるかどうかを尋ねます。`,
    asksAgain: (who, term) =>
      `${who}は過半数の賛成を得られませんでした。任期${term}で勝てるかどうかをもう一度尋ねます。`,
    votes: (who, _areMany, candidate, term) => `${who}が${candidate}に投票しました。任期${term}です。`,
    learnerVotes: (who, _areMany, candidate) => `${who}が${candidate}に投票しましたが、ラーナーの票は数えられません。`,
    refuses: (who, candidate, reason) => `${who}は${candidate}に投票しません。${whyNot(reason)}。`,
    leads: (who, votes, voters, term, unled) =>
      `${who}は${voters}票のうち${votes}票を得て、任期${term}のリーダーになりました。${unled === null ? '' : `${unled} ms の間、リーダーがいませんでした。`}`,
    stepsDown: (who, why) => {
      const reason = { unanswered: '過半数から返事をもらえず', removed: '投票権を失い' }
      return `${who}は${typeof why === 'number' ? `任期${why}のことを知り` : reason[why]}、フォロワーになりました。`
    },
    givesUp: (who, term) => `${who}は任期${term}のことを知り、投票を求めるのをやめました。`,
    follows: (who, _areMany, leader, term) => `${who}が${leader}に従います。任期${term}です。`,
    heartbeats: (who, deaf, later) => {
      if (deaf === '' && later === '') {
        return `${who}がハートビートを送り、ほかのノードはタイマーを最初から計り直します。`
      }
      return `${who}がハートビートを送ります。${deaf === '' ? '' : `${deaf}には届きません。`}${later === '' ? '' : `${later}は、より新しい任期なので拒否します。`}`
    },
  },

  log: {
    given: (who, count, edits) => `${who}が変更${count}件を受け取りました${edits === null ? '' : `：${edits}`}。`,
    passesOn: (who, edits, leader) => `${who}が${edits}をリーダーの${leader}に送ります。`,
    drops: (who, edits) =>
      `${who}が${edits}の古い未コミットのコピーを破棄します。再送された変更は新しいエントリになります。`,
    writes: (who, edits, sends) => `${who}が${edits}をログに書き${sends ? '、ほかの全員に送り' : ''}ます。`,
    stored: (who, _areMany, edits) => `${who}が${edits}を保存しました。`,
    commits: (who, entries) => `${who}は、過半数が${entries}を保存したと知りました。コミットされ、もう消えません。`,
    commitsEarlier: (who, entries) =>
      `${who}は、自分の任期のエントリを過半数が保存したと知りました。そのエントリと、それより前のすべてがコミットされました：${entries}。`,
    hearsCommitted: (who, _areMany, edits) => `${who}は、${edits}がコミットされたと知りました。`,
  },

  actions: {
    cutLink: (one, other) => `${one}と${other}の間の接続が切れています。`,
    cutNetwork: (some, others) => `ネットワークが分断されています。一方は${some}、もう一方は${others}です。`,
    mend: 'ネットワークが元に戻りました。',
    slow: (who, ms) => `${who}との通信が ${ms} ms 遅くなります。`,
    quick: (who) => `${who}の速さが元に戻りました。`,
    lose: (percent) => `メッセージの ${percent} % が失われます。`,
    loseNone: 'メッセージはもう失われません。',
    pause: (who) => `${who}は一時停止中で、送信も受信もしません。`,
    resume: (who) => `${who}が再開しました。`,
    crash: (who) => `${who}がクラッシュしました。`,
    leave: (who) => `${who}が他のノードに通知して離脱しました。`,
    open: (who) => `${who}が再起動しました。`,
  },

  offers: {
    add: (text) => `「${text}」を追加`,
    addBoth: (one, other) => `「${one}」と「${other}」を追加`,
    crash: (who) => `${who}をクラッシュさせる`,
    cut: '切断',
    mend: '修復',
    pause: (who) => `${who}をスリープ`,
    resume: (who) => `${who}を再開`,
    open: (who) => `${who}を再起動`,
  },

  titles: {
    election: '選挙',
    'one-edit': '1件の変更',
    'leader-gone': 'リーダーの障害',
    'split-vote': '票が割れる',
    'cut-in-two': 'ネットワーク分断',
    'kept-list': 'サーバーにあるリスト',
    'log-repair': 'ログの修復',
    'figure-8': '図8',
    membership: 'メンバー変更',
    snapshot: 'スナップショット',
  },
  logRepair,
  figure8,
  membership,
  snapshot,
  questions,
  interrupted: {
    changed:
      '流れが変わったため、このシナリオのとおりには進まないかもしれません。このまま見続けることも、最初からやり直すこともできます。',
    free: 'シナリオは終わりました。自由に試してください。起きたことは引き続き説明されます。',
    startOver: '最初からやり直す',
  },
  election: {
    purpose:
      '船はそれぞれ、同じリストのコピーを持つタブです。リーダーを選ぶのは、どの変更にも、同じ順序で全員が合意するためです。最初は全員がフォロワーです。',
    timers:
      'それぞれ、選挙タイムアウトが終わるまでリーダーを待ちます。長さは 150〜300 ms で、毎回ランダムに決まります。船のまわりの輪は残り時間です。',
    candidate: (who, term) =>
      `${who}のタイマーが最初に切れました。候補者として任期${term}を始め、自分に投票し、ほかの全ノードに投票を求めます。`,
    votes:
      'ノードは任期ごとに1票を持ち、自分より古いログには投票しません。5票のうち3票で勝つので、1つの任期にリーダーは1人までです。',
    leader: (who) =>
      `${who}がリーダーです。最初のエントリを AppendEntries で送って知らせます。その後に続くエントリなしのものがハートビートです。`,
    heartbeats:
      'ハートビートを受け取ると、タイマーを最初から計り直します。間に合っている限り、ほかの誰も候補者になりません。',
  },
  oneEdit: {
    add: '変更はすべてリーダーを通ります。フォロワーで項目を追加してください。',
    sends: (who, leader) =>
      `${who}はフォロワーなので、自分だけではログに何も書きません。変更をリーダーの${leader}に送ります。`,
    written: (who) => `${who}がログに書きました。まだコミットされていないので、マスに斜線があります。`,
    committed: (who) =>
      `書いた${who}が、過半数の保存を知りました。これでコミットされ、誰がリーダーになっても消えません。次に、ほかへ知らせます。`,
    known: 'コミットされたことを全ノードが知りました。これで、すべてのリストに入りました。',
  },
  leaderGone: {
    stop: (who) => `ほかのノードにハートビートが届いている間、${who}がリーダーです。止めてください。`,
    farewell: (who) => `${who}は離脱する前に、次のリーダーを指名しました。そのノードはタイマーを待つ必要がありません。`,
    silence: 'ハートビートが届かないので、タイマーは計り直されません。そのうち1つが切れます。',
    asks: (who, term) =>
      `${who}が投票を求めます。任期${term}です。いないノードも数えるので、必要なのは変わらず5票のうち3票です。`,
    bringBack: (who, term, old) => `${who}が任期${term}のリーダーです。${old}を戻してください。`,
    follows: (who) =>
      `${who}はフォロワーになり、足りない分を受け取ります。5つのノードは、3つがつながっていれば続けられます。`,
  },
  splitVote: {
    together: 'ノードは4つなので、過半数は3です。2つのタイマーがほぼ同時に切れます。',
    both: '両方が投票を求めます。ノードは任期ごとに1票を持ち、先に求めた候補者に投票します。',
    nobody:
      '2票ずつで、この任期にはもう票がありません。誰も勝てないので、ランダムに決まる新しいタイムアウトを待ちます。',
    won: (who, term) =>
      `今回は${who}が先で、任期${term}のリーダーになりました。長引くことが少ないように、タイムアウトはランダムに決まります。`,
  },
  cutInTwo: {
    cut: 'ネットワークを分断してください。リーダーとフォロワー1つをこちらに、3つをあちらに。',
    silence: (others, old) => `${others}に${old}のハートビートが届きません。そのうち誰かのタイマーが切れます。`,
    twoLeaders: '任期の違うリーダーが2つになりました。それぞれの側で項目を追加してください。',
    onlyOne: (agreed, waiting) =>
      `「${agreed}」は過半数が保存したので、コミットされました。「${waiting}」は5つのうち2つだけなので、まだです。分断を修復してください。`,
    laterTerm: (old) =>
      `${old}は、より新しい任期を知ってフォロワーになりました。ログを新しいリーダーに合わせる必要があります。`,
    rolledBack: (text) =>
      `「${text}」の古いエントリはコミットされていなかったため、取り消されました。入力したタブが、新しいエントリとして送り直します。`,
    onEveryList: '両方が、どのリストにも1回ずつ、同じ順序で入っています。',
  },
  keptList: {
    leads: (server, phone) =>
      `灯台の${server}はいつも動いているサーバーで、リーダーです。船はスマホです。${phone}をスリープさせてください。`,
    noVote: (phone, next) =>
      `スリープ中のスマホには投票権がありません。だから誰も${phone}を待ちません。${next}もスリープさせてください。`,
    add: (phone) => `起きているのは${phone}だけです。そこで項目を追加してください。`,
    agreed: (text) => `それでも「${text}」は確定しました。サーバーが保存したからです。スマホを起こしてください。`,
    woken: 'スマホが起きて、同じ項目が入りました。',
  },
}

const ENTRY = {
  noop: 'リーダーの最初のエントリ',
  configuration: 'メンバー一覧',
  level: 'すべてのタブが理解するバージョン',
  checksum: 'チェックサム',
  command: '',
} as const

export const ja: VisualizerTexts = {
  narration,
  inspector,
  reasons,
  viewer: {
    back: '戻る',
    play: '再生',
    stop: '停止',
    next: '次へ',
    tools: 'ツール',
    shownAs: '表示',
    picture: '図',
    text: 'テキスト',
    now: '現在',
    clock: '時計',
    fullSpeed: '実際の速さ',
    moment: '再生位置',
    viewer: 'ビューアー',
    mesh: 'ネットワーク',
    logs: 'ログ',
    timeline: 'タイムライン',
    sentences: 'イベント',
  },
  real: {
    cluster: 'クラスター',
    close: 'クラスターを閉じる',
    election: '直近の選挙',
    beside: 'リストの横に表示',
    save: '記録を保存',
    saved: 'クラスターの記録',
    adopted: (host) => `閉じたタブ。ノードは${host}が実行中`,
    earlier: 'ここを開く前の編集には時刻がありません。',
    practiceOnly: '本物のリストを分断しないように、ツールは練習でだけ使えます。',
    practice: '練習を開く',
    practiceList: '練習用リストを作成',
    nameOfPractice: '練習',
    practiceListHelp:
      'これは練習用のリストです。複数のタブで開くと、ここでの操作がそのタブに起こります。タブをクラッシュさせるには、閉じてください。',
  },
  roles: {
    follower: 'フォロワー',
    candidate: '候補者',
    leader: 'リーダー',
    learner: 'ラーナー',
    gone: '不在',
    paused: '一時停止',
    unknown: '不明',
  },
  status: {
    after: (role, more) => `${role}、${more}`,
    preVote: (term) => `任期${term}の事前投票`,
    term: (term) => `任期${term}`,
    noVote: '票なし',
    votedFor: (name) => `${name}に投票`,
    left: (ms) => `残り ${ms} ms`,
  },
  outline: {
    leads: (name, term) => `${name}が任期${term}のリーダーです。`,
    campaigns: (name, term, votes, voters) =>
      `${name}は任期${term}の候補者で、${voters}票のうち${votes}票を得ています。`,
    noLeader: 'リーダーはいません。',
    nobody: 'まだ誰もいません。',
    count: (n) => `ノードは${n}個です。`,
    followers: (n, term) => `${n}個のノードが任期${term}のフォロワーです。`,
  },
  edits: {
    committed: '✓ コミット済み',
    waits: 'まだ返事なし',
    entry: (index, term, kind, text, stored, of, isCommitted) => {
      const what = text === '' ? ENTRY[kind] : `「${text}」`
      return `エントリ${index}、任期${term}${what === '' ? '' : `：${what}`}。${of}個のログのうち${stored}個にあります。${isCommitted ? 'コミット済み' : 'ここではまだコミットされていません'}`
    },
    side: (there, of, can) => `${of}個のうち${there}個：${can ? 'コミットできます' : 'コミットできません'}`,
  },
  table: {
    name: '名前',
    role: '役割',
    term: '任期',
    log: 'ログ',
    commit: 'コミット',
    cut: '分断',
    entry: 'エントリとその任期',
    open: '未コミット',
    committed: 'ここまでコミット済み',
    early: 'これより前のエントリ',
  },
  tools: {
    toolbar: 'ツール',
    hint: '船を選んでから、ツールを押してください',
    partition: '切り離す',
    cut: '接続を切る',
    pause: '一時停止',
    resume: '再開',
    slow: '遅くする',
    normalSpeed: '通常の速度',
    crash: 'クラッシュ',
    restart: '再起動',
    leave: '離脱',
    add: '項目を追加',
    dropMessages: 'メッセージ破棄',
    stopDropping: '破棄を停止',
    repairAll: 'すべて修復',
  },
  legend: {
    preVoteRequest: '事前投票の要求',
    yes: 'はい',
    no: 'いいえ',
    voteRequest: '投票要求',
    granted: '賛成',
    denied: '拒否',
    heartbeat: 'ハートビート',
    entries: 'エントリ',
    response: '返事',
    edit: '変更',
    other: 'その他の通信',
    lost: '未着',
  },
  marks: {
    cut: '分断',
    mend: '修復',
    pause: '一時停止',
    crash: 'クラッシュ',
    leave: '離脱',
    open: '再起動',
    slow: '遅延',
    lose: '損失',
  },
  guide: {
    practice: '練習',
    soon: '5つのタブを開いています…',
    close: '練習を閉じる',
    scenario: 'シナリオ',
    scenarios: 'シナリオ',
    others: (title) => `${title}：ほかのシナリオ`,
    ownTabs:
      '次は自分のタブで試しましょう。1つのリストを5つのタブで開き、上の船を押してから、リーダーのタブを閉じてください。',
    fullSpeed: '実際の速さ',
    rules: 'ルール：',
    paper: 'Raft の論文',
    ours: '実際のタブ',
    aboutPaper: 'タイマーが切れたノードは、すぐに投票を求めます。',
    aboutOurs: 'ノードはまず勝てるかどうかを尋ねます。リーダーがいなくなったと知らされると、待つ時間が短くなります。',
  },
  files: {
    save: '記録を保存',
    open: '記録を開く…',
    saved: '練習の記録',
    recording: '記録',
    back: '練習に戻る',
    about: (n, time) => `${n}個のノードの記録、長さ ${time}。1つずつ進めるか、タイムラインをドラッグしてください。`,
  },
}
