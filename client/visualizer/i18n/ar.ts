/** The texts of the viewer in Arabic. Nouns of action stand where a verb would have to give a node a gender. */
import type { NarrationTexts, CampaignReason, VoteRefusalReason } from '../playback/narration-en.ts'
import type { VisualizerTexts } from './en.ts'
import { figure8 } from './figure-8/ar.ts'
import { inspector, reasons } from './inspector/ar.ts'
import { logRepair } from './log-repair/ar.ts'
import { membership } from './membership/ar.ts'
import { questions } from './questions/ar.ts'
import { snapshot } from './snapshot/ar.ts'

const list = (parts: readonly string[]): string => parts.join(' و')

function why(who: string, reason: CampaignReason): string {
  switch (reason.is) {
    case 'no-leader':
      return `${who}: في انتظار قائد.`
    case 'never-heard':
      return `${who}: انتهى مؤقت الانتخاب بلا خبر من أي قائد.`
    case 'transfer':
      return `${who}: وصل طلب بتولي القيادة.`
    case 'would-win':
      return `${who}: تبيّن أن أغلبية ستصوّت بالموافقة.`
    case 'did-not-win':
      return `${who}: لم يُحسم الفوز بالفترة ${reason.term} خلال ${reason.ms} مللي ثانية.`
    case 'silence':
      return `${who}: لا خبر من أي قائد منذ ${reason.ms} مللي ثانية.`
    case 'leader-gone':
      return `${who}: وصل خبر غياب ${reason.name}.`
  }
}

function whyNot(reason: VoteRefusalReason): string {
  switch (reason.is) {
    case 'later-term':
      return `الفترة هناك هي ${reason.term} بالفعل`
    case 'own-vote':
      return `صوت الفترة ${reason.term} ذهب إلى العقدة نفسها`
    case 'other-vote':
      return `صوت الفترة ${reason.term} ذهب إلى ${reason.name}`
    case 'newer-log':
      return 'السجل هناك أحدث'
  }
}

const UNTYPED = {
  noop: 'الإدخال الأول الفارغ',
  configuration: 'قائمة الأعضاء الجديدة',
  level: 'الإصدار الذي تفهمه كل التبويبات',
  checksum: 'مجموع تحقق للقائمة',
  command: 'تعديل واحد',
} as const

const narration: NarrationTexts = {
  space: ' ',
  list,
  node: (nth) => `العقدة ${nth}`,
  somebody: 'شخص ما',
  nobody: 'لا أحد',
  edit: (text, count) => {
    if (count === 1) return text === '' ? 'تعديل واحد' : `«${text}»`
    return text === '' ? `تعديلات (${count})` : `«${text}» وغيره (${count - 1})`
  },
  untyped: (kind) => UNTYPED[kind],
  entry: (index) => `الإدخال ${index}`,

  turns: {
    isGone: (who) => `غاب ${who}.`,
    isBack: (who, term) => `عودة ${who} بدور تابع في الفترة ${term}.`,
    handsOver: (who, to) => `طلب ${who} من ${to} تولي القيادة بعده.`,
    asksForVotes: (who, reason, term) => `${why(who, reason)} يبدأ طلب الأصوات للفترة ${term}.`,
    asksWhether: (who, reason, term) => `${why(who, reason)} يبدأ السؤال عن إمكان الفوز بالفترة ${term}.`,
    asksAgain: (who, term) => `${who}: لم توافق أغلبية. يتكرر السؤال عن إمكان الفوز بالفترة ${term}.`,
    votes: (who, _areMany, candidate, term) => `صوت ${who} لصالح ${candidate}، الفترة ${term}.`,
    learnerVotes: (who, _areMany, candidate) => `صوت ${who} لصالح ${candidate}، لكن أصوات المتعلمين لا تُحتسب.`,
    refuses: (who, candidate, reason) => `لا صوت من ${who} لصالح ${candidate}: ${whyNot(reason)}.`,
    leads: (who, votes, voters, term, unled) =>
      `لدى ${who} من الأصوات ${votes} من ${voters}، ومعها قيادة الفترة ${term}.${unled === null ? '' : ` مرت ${unled} مللي ثانية بلا قائد.`}`,
    stepsDown: (who, why) => {
      const reason = { unanswered: 'لم تُجب أغلبية', removed: 'لم يعد من المصوتين' }
      return `${who}: ${typeof why === 'number' ? `وصل خبر الفترة ${why}` : reason[why]}، وانتهت القيادة.`
    },
    givesUp: (who, term) => `${who}: وصل خبر الفترة ${term}، وتوقف طلب الأصوات.`,
    follows: (who, _areMany, leader, term) => `القائد لدى ${who} هو ${leader}، الفترة ${term}.`,
    heartbeats: (who, deaf, later) => {
      if (deaf === '' && later === '') return `نبضات من ${who}، فتبدأ مؤقتات الآخرين من جديد.`
      return `نبضات من ${who}.${deaf === '' ? '' : ` لا تصل إلى ${deaf}.`}${later === '' ? '' : ` ستُرفض بسبب فترة أحدث لدى ${later}.`}`
    },
  },

  log: {
    given: (who, count, edits) =>
      `وصل إلى ${who} ${count === 1 ? 'تعديل واحد' : `تعديلات (${count})`}${edits === null ? '' : `: ${edits}`}.`,
    passesOn: (who, edits, leader) => `إرسال ${edits} من ${who} إلى القائد ${leader}.`,
    drops: (who, edits) => `حذف النسخة القديمة غير المعتمدة من ${edits} لدى ${who}. التعديل المعاد إرساله إدخال جديد.`,
    writes: (who, edits, sends) => `كتابة ${edits} في سجل ${who}${sends ? '، ثم الإرسال إلى كل الآخرين' : ''}.`,
    stored: (who, _areMany, edits) => `تم حفظ ${edits} لدى ${who}.`,
    commits: (who, entries) => `وصل إلى ${who} أن أغلبية حفظت ${entries}. تم الاعتماد، ولا رجوع عنه.`,
    commitsEarlier: (who, entries) =>
      `وصل إلى ${who} أن أغلبية حفظت إدخالًا من فترة قيادته نفسها، فاعتُمد هو وكل ما قبله: ${entries}.`,
    hearsCommitted: (who, _areMany, edits) => `وصل إلى ${who} خبر اعتماد ${edits}.`,
  },

  actions: {
    cutLink: (one, other) => `الاتصال بين ${one} و${other} مقطوع.`,
    cutNetwork: (some, others) => `الشبكة مقطوعة. في جانب: ${some}؛ وفي الآخر: ${others}.`,
    mend: 'تم إصلاح الشبكة.',
    slow: (who, ms) => `تتأخر رسائل ${who} بمقدار ${ms} مللي ثانية.`,
    quick: (who) => `عادت سرعة ${who} كما كانت.`,
    lose: (percent) => `تضيع ${percent}٪ من الرسائل.`,
    loseNone: 'لم تعد تضيع أي رسائل.',
    pause: (who) => `إيقاف ${who} مؤقتًا: لا إرسال ولا استقبال.`,
    resume: (who) => `استئناف ${who}.`,
    crash: (who) => `تعطل ${who}.`,
    leave: (who) => `مغادرة ${who} مع إبلاغ الآخرين.`,
    open: (who) => `تشغيل ${who} من جديد.`,
  },

  offers: {
    add: (text) => `إضافة «${text}»`,
    addBoth: (one, other) => `إضافة «${one}» و«${other}»`,
    crash: (who) => `تعطيل ${who}`,
    cut: 'قطع',
    mend: 'إصلاح',
    pause: (who) => `إنامة ${who}`,
    resume: (who) => `استئناف ${who}`,
    open: (who) => `تشغيل ${who} من جديد`,
  },

  titles: {
    election: 'انتخاب',
    'one-edit': 'تعديل واحد',
    'leader-gone': 'تعطل القائد',
    'split-vote': 'أصوات منقسمة',
    'cut-in-two': 'انقسام الشبكة',
    'kept-list': 'على خادم',
    'log-repair': 'إصلاح السجل',
    'figure-8': 'الشكل 8',
    membership: 'تغيير الأعضاء',
    snapshot: 'اللقطة',
  },
  logRepair,
  figure8,
  membership,
  snapshot,
  questions,
  interrupted: {
    changed: 'تغيّر مجرى المحاكاة، فقد لا تتبع هذا السيناريو بعد الآن. يمكنك متابعة المشاهدة أو البدء من جديد.',
    free: 'انتهى السيناريو، فجرّب ما تشاء. يصف السرد ما يحدث.',
    startOver: 'البدء من جديد',
  },
  election: {
    purpose:
      'كل قارب تبويب لديه نسخة من القائمة نفسها. تختار القوارب قائدًا كي يتفق الجميع على كل تعديل وبترتيب واحد. في البداية الجميع أتباع.',
    timers:
      'تنتظر كل عقدة قائدًا حتى تنتهي مهلة الانتخاب: من 150 إلى 300 مللي ثانية، عشوائيًا كل مرة. الحلقة حول القارب هي الوقت المتبقي.',
    candidate: (who, term) =>
      `انتهى مؤقت ${who} أولًا. تترشح العقدة وتبدأ الفترة ${term} بصوتها لنفسها، وبطلب الأصوات من كل العقد الأخرى.`,
    votes:
      'لكل عقدة صوت واحد في الفترة، ولا تعطيه لمرشح سجله أقدم من سجلها. الفوز بثلاثة من خمسة، فلا قائدان في فترة واحدة.',
    leader: (who) =>
      `القيادة الآن لدى ${who}. رسالة AppendEntries بالإدخال الأول تخبر الآخرين، وما بعدها بلا إدخالات هو النبضات.`,
    heartbeats: 'كل عقدة تصلها نبضة تبدأ مؤقتها من جديد. ما دامت النبضات تصل في وقتها، لا يظهر مرشح آخر.',
  },
  oneEdit: {
    add: 'تمر كل التعديلات عبر القائد. أضف عنصرًا لدى تابع.',
    sends: (who, leader) => `دور ${who} تابع، فلا كتابة في سجله من تلقاء نفسه. يذهب التعديل إلى القائد ${leader}.`,
    written: (who) => `كُتب في سجل ${who}. لم يُعتمد بعد: الخلية مخططة.`,
    committed: (who) =>
      `كُتب لدى ${who}، ووصل إلى هناك أن أغلبية حفظته. فهو معتمد: يبقى أيًّا كان القائد التالي. ثم يصل الخبر إلى الآخرين.`,
    known: 'كل العقد تعرف أنه معتمد. أصبح الآن في كل قائمة.',
  },
  leaderGone: {
    stop: (who) => `تبقى القيادة لدى ${who} ما دام الآخرون يسمعون النبضات. جرّب إيقافها.`,
    farewell: (who) => `سمّى ${who} القائد التالي قبل المغادرة. تلك العقدة لا تحتاج إلى انتظار مؤقتها.`,
    silence: 'لا تصل نبضات إلى الآخرين، فلا شيء يعيد مؤقتاتهم. سينتهي أحدها.',
    asks: (who, term) => `طلب أصوات من ${who}، الفترة ${term}. ما زال المطلوب ثلاثة من خمسة: العقدة الغائبة محسوبة.`,
    bringBack: (who, term, old) => `القيادة لدى ${who} في الفترة ${term}. أعد ${old}.`,
    follows: (who) => `دور ${who} الآن تابع، ويصل ما فات. تستمر العقد الخمس ما دامت ثلاث منها على اتصال.`,
  },
  splitVote: {
    together: 'أربع عقد: الأغلبية ثلاث. مؤقتان على وشك الانتهاء معًا.',
    both: 'كلتاهما تطلب الأصوات. لكل عقدة صوت واحد في كل فترة، وتعطيه للمرشح الذي يطلبه أولًا.',
    nobody: 'صوتان لكل مرشح، ولا مزيد في هذه الفترة: لا فائز. الانتظار الآن لمهل جديدة عشوائية.',
    won: (who, term) => `سبق ${who} هذه المرة، ومعه قيادة الفترة ${term}. المهل عشوائية كي لا يطول ذلك إلا نادرًا.`,
  },
  cutInTwo: {
    cut: 'اقطع الشبكة: القائد وتابع هنا، وثلاث عقد هناك.',
    silence: (others, old) => `لا تصل نبضات ${old} إلى ${others}. سينتهي مؤقت إحدى هذه العقد.`,
    twoLeaders: 'قائدان في فترتين مختلفتين. أضف عنصرًا في كل جانب.',
    onlyOne: (agreed, waiting) =>
      `«${agreed}» معتمد: حفظته أغلبية من خمسة. أما «${waiting}» فلا: 2 من 5 ليست أغلبية. أصلح الشبكة.`,
    laterTerm: (old) => `وصل إلى ${old} خبر فترة أحدث، فأصبح الدور تابعًا. يجب أن يطابق السجل سجل القائد الجديد.`,
    rolledBack: (text) =>
      `لم يُعتمد الإدخال القديم لـ«${text}» قط، فتم التراجع عنه. يعيد تبويبه إرسال التعديل كإدخال جديد.`,
    onEveryList: 'كلاهما في كل قائمة، مرة واحدة وبالترتيب نفسه.',
  },
  keptList: {
    leads: (server, phone) =>
      `المنارة ${server} خادم يعمل دائمًا، ولديه القيادة. والقوارب هواتف. دع هاتف ${phone} ينام.`,
    noVote: (phone, next) =>
      `الهاتف النائم بلا صوت في التصويت. لذلك لا ينتظر أحد هاتف ${phone}. دع هاتف ${next} ينام أيضًا.`,
    add: (phone) => `هاتف ${phone} وحده مستيقظ. أضف عنصرًا فيه.`,
    agreed: (text) => `«${text}» متفق عليه رغم ذلك، لأن الخادم حفظه. أيقظ الهواتف.`,
    woken: 'استيقظت الهواتف، والعنصر فيها أيضًا.',
  },
}

const ENTRY = {
  noop: 'الإدخال الأول لقائده',
  configuration: 'قائمة الأعضاء',
  level: 'الإصدار الذي تفهمه كل التبويبات',
  checksum: 'مجموع تحقق',
  command: '',
} as const
const nodes = (n: number): string => (n === 1 ? 'عقدة واحدة' : n === 2 ? 'عقدتان' : `${n} عقد`)

export const ar: VisualizerTexts = {
  narration,
  inspector,
  reasons,
  viewer: {
    back: 'السابق',
    play: 'تشغيل',
    stop: 'إيقاف',
    next: 'التالي',
    tools: 'الأدوات',
    shownAs: 'العرض',
    picture: 'مخطط',
    text: 'نص',
    now: 'الآن',
    clock: 'الساعة',
    fullSpeed: 'السرعة الحقيقية',
    moment: 'موضع التشغيل',
    viewer: 'العارض',
    mesh: 'الشبكة',
    logs: 'السجلات',
    timeline: 'الخط الزمني',
    sentences: 'الأحداث',
  },
  real: {
    cluster: 'المجموعة',
    close: 'إغلاق المجموعة',
    election: 'آخر انتخاب',
    beside: 'بجانب القائمة',
    save: 'حفظ التسجيل',
    saved: 'تسجيل مجموعة',
    adopted: (host) => `مغلق؛ عقدته تعمل في ${host}`,
    earlier: 'التعديلات التي سبقت فتح هذه اللوحة تظهر هنا بلا وقت.',
    practiceOnly: 'تعمل الأدوات في التدريب، حتى لا تُقطع قائمة حقيقية لأحد.',
    practice: 'فتح التدريب',
    practiceList: 'إنشاء قائمة تدريب',
    nameOfPractice: 'تدريب',
    practiceListHelp: 'هذه قائمة تدريب: عند فتحها في عدة تبويبات، يحدث فيها ما يُفعل هنا. لتعطيل تبويب، يكفي إغلاقه.',
  },
  roles: {
    follower: 'تابع',
    candidate: 'مرشح',
    leader: 'قائد',
    learner: 'متعلم',
    gone: 'غائب',
    paused: 'متوقف مؤقتًا',
    unknown: 'غير معروف',
  },
  status: {
    after: (role, more) => `${role}، ${more}`,
    preVote: (term) => `تصويت أولي، الفترة ${term}`,
    term: (term) => `الفترة ${term}`,
    noVote: 'بلا صوت',
    votedFor: (name) => `صوت لصالح ${name}`,
    left: (ms) => `بقي ${ms} مللي ثانية`,
  },
  outline: {
    leads: (name, term) => `القيادة لدى ${name} في الفترة ${term}.`,
    campaigns: (name, term, votes, voters) => `ترشح ${name} للفترة ${term}، والأصوات ${votes} من ${voters}.`,
    noLeader: 'لا يوجد قائد.',
    nobody: 'لا أحد هنا بعد.',
    count: (n) => `${nodes(n)}.`,
    followers: (n, term) => `${nodes(n)} بلا قائد في الفترة ${term}.`,
  },
  edits: {
    committed: '✓ معتمد',
    waits: 'لا رد بعد',
    entry: (index, term, kind, text, stored, of, isCommitted) => {
      const what = text === '' ? ENTRY[kind] : `«${text}»`
      return `الإدخال ${index}، الفترة ${term}${what === '' ? '' : `: ${what}`}. في ${stored} من ${of} سجلات، ${isCommitted ? 'معتمد' : 'لم يُعتمد هنا بعد'}`
    },
    side: (there, of, can) => `${there} من ${of} ${can ? 'يمكنها الاعتماد' : 'لا يمكنها'}`,
  },
  table: {
    name: 'الاسم',
    role: 'الدور',
    term: 'الفترة',
    log: 'السجل',
    commit: 'المعتمد',
    cut: 'قطع',
    entry: 'إدخال ورقم فترته',
    open: 'لم يُعتمد',
    committed: 'معتمد حتى هنا',
    early: 'إدخالات أقدم',
  },
  tools: {
    toolbar: 'الأدوات',
    hint: 'اختر قوارب ثم أداة',
    partition: 'فصل',
    cut: 'قطع اتصال',
    pause: 'إيقاف مؤقت',
    resume: 'استئناف',
    slow: 'إبطاء',
    normalSpeed: 'إلغاء الإبطاء',
    crash: 'تعطيل',
    restart: 'إعادة التشغيل',
    leave: 'مغادرة',
    add: 'إضافة عنصر',
    dropMessages: 'إسقاط الرسائل',
    stopDropping: 'إيقاف الإسقاط',
    repairAll: 'إصلاح الكل',
  },
  legend: {
    preVoteRequest: 'طلب تصويت أولي',
    yes: 'نعم',
    no: 'لا',
    voteRequest: 'طلب صوت',
    granted: 'موافقة',
    denied: 'رفض',
    heartbeat: 'نبضة',
    entries: 'إدخالات',
    response: 'رد',
    edit: 'تعديل',
    other: 'رسالة أخرى',
    lost: 'لم تصل',
  },
  marks: {
    cut: 'قطع',
    mend: 'إصلاح',
    pause: 'إيقاف',
    crash: 'تعطل',
    leave: 'مغادرة',
    open: 'تشغيل',
    slow: 'بطء',
    lose: 'فقد',
  },
  guide: {
    practice: 'تدريب',
    soon: 'خمسة تبويبات تُفتح…',
    close: 'إغلاق التدريب',
    scenario: 'السيناريو',
    scenarios: 'السيناريوهات',
    others: (title) => `${title}: سيناريوهات أخرى`,
    ownTabs: 'والآن بتبويباتك: افتح قائمة واحدة في خمسة منها، واضغط على القوارب فوقها، ثم أغلق تبويب القائد.',
    fullSpeed: 'السرعة الحقيقية',
    rules: 'القواعد:',
    paper: 'بحث Raft',
    ours: 'تبويبات حقيقية',
    aboutPaper: 'العقدة التي ينتهي مؤقتها تطلب الأصوات فورًا.',
    aboutOurs: 'تسأل العقدة أولًا إن كان الفوز ممكنًا، ويقصر انتظارها عند خبر غياب القائد.',
  },
  files: {
    save: 'حفظ التسجيل',
    open: 'فتح تسجيل…',
    saved: 'تسجيل التدريب',
    recording: 'تسجيل',
    back: 'العودة إلى التدريب',
    about: (n, time) => `تسجيل لـ ${n} عقد، مدته ${time}. يمكن التقدم خطوة بخطوة أو سحب الخط الزمني.`,
  },
}
