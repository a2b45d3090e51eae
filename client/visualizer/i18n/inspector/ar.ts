/** The inspector’s texts in Arabic. */
import type * as english from './en.ts'

export const inspector: typeof english.inspector = {
  title: 'الفاحص',
  close: 'إغلاق الفاحص',
  shows: (name) => `يعرض الفاحص ${name}.`,
  messages: 'الرسائل',
  allMessages: 'كل الرسائل',
  noMessages: 'لا رسائل بعد.',
  inFlight: 'في الطريق',
  delivered: 'وصلت',
  lost: 'لم تصل',
  unknown: 'لم يُسجَّل وصولها',
  notSent: 'لم تُرسل بعد',
  route: (from, to) => `من ${from} إلى ${to}`,
  onArrival: (sentence) => `عند الوصول: ${sentence}`,
  withheld: 'تظهر النتيجة هنا بعد السؤال.',
  timer: 'مؤقت الانتخاب',
  noTimer: 'متوقف',
  lastKnown: 'هذه آخر القيم المسجلة.',
  unknownNode: 'لا يُظهر التسجيل حالة هذه العقدة في هذه اللحظة.',
  entry: (index, term) => `الفهرس ${index}، الفترة ${term}`,
  more: (count) => `و${count} غيرها`,
  bytes: (count) => `${count} بايت`,
}

export const reasons: typeof english.reasons = {
  lost: (who) => `لا تصل هذه الرسالة إلى ${who} في التسجيل.`,
  unknown: (who) => `لا يُظهر التسجيل سبب قبولها أو رفضها لدى ${who}.`,
  staleTerm: (who, term) => `تُرفض لأن currentTerm لدى ${who} بلغ ${term}.`,
  granted: (who) => `يُمنح صوت ${who}: لم يُعطَ لأحد آخر في هذه الفترة، وسجل المرشح لا يقل حداثة.`,
  wouldGrant: (who) => `جواب ${who} نعم، لأن سجل المرسل لا يقل حداثة؛ والتصويت الأولي غير ملزم.`,
  alreadyVoted: (who, other) => `يُرفض الطلب لأن صوت ${who} في هذه الفترة ذهب إلى ${other}.`,
  logBehind: (who, index, term) => `يُرفض الطلب لأن سجل ${who} أحدث: ينتهي عند الفهرس ${index} بالفترة ${term}.`,
  hasLeader: (who) => `لا يُمنح الصوت لأن هناك قائدًا ما زال معروفًا لدى ${who}.`,
  noEntry: (who, index, last) => `تُرفض لأن سجل ${who} ينتهي عند الفهرس ${last}، فلا إدخال فيه عند prevLogIndex ${index}.`,
  otherTerm: (who, index, term) => `تُرفض لأن إدخال ${who} عند الفهرس ${index} من الفترة ${term}، وهي تخالف prevLogTerm.`,
  heartbeat: (who) => `تُقبل النبضة لأن سجل ${who} مطابق عند prevLogIndex.`,
  appended: (who, index) => `تُقبل لأن سجل ${who} مطابق عند prevLogIndex، وتُضاف الإدخالات حتى الفهرس ${index}.`,
  proposed: (who, index) => `القيادة لدى ${who}، فتُضاف الأوامر إلى السجل حتى الفهرس ${index}.`,
  overwrote: (who, index) =>
    `تُقبل لأن سجل ${who} مطابق عند prevLogIndex، وتحل إدخالات القائد محل الإدخالات المتعارضة بدءًا من الفهرس ${index}.`,
  hadEntries: (who) => `تُقبل، وهذه الإدخالات موجودة أصلًا لدى ${who}.`,
  snapshotInstalled: (who, index) =>
    `إدخال القائد عند الفهرس ${index} غير موجود لدى ${who}، فتحل اللقطة محل السجل والحالة.`,
  snapshotNotNeeded: (who) => `لا حاجة إلى اللقطة لأن آخر إدخال فيها موجود لدى ${who}.`,
  snapshotIncomplete: (who, bytes) => `لدى ${who} ${bytes} بايت من اللقطة، والباقي لم يصل بعد.`,
  snapshotContinues: (who, bytes) => `يصل إلى ${who} أن لدى التابع ${bytes} بايت من اللقطة.`,
  steppedDown: (who, term) => `يصل إلى ${who} خبر الفترة الأحدث ${term}، فتُعتمد ويصبح الدور تابعًا.`,
  outdated: (who) => `يُتجاهل الرد لدى ${who} لأنه يجيب عن طلب لم يعد مهمًا.`,
  voteRefused: (who) => `لا تزيد أصوات ${who} لأن قيمة voteGranted هي false.`,
  voteCounted: (who, votes, needed) => `أصوات ${who} الآن ${votes}، والأغلبية تتطلب ${needed}.`,
  elected: (who, votes) => `أصوات ${who} الآن ${votes}، وهي أغلبية تمنح القيادة.`,
  preVoteWon: (who, votes) => `أصوات ${who} الأولية الآن ${votes}، وهي أغلبية، فيبدأ الانتخاب.`,
  matched: (who, index) => `يرتفع matchIndex لهذا التابع لدى ${who} إلى ${index}، لأنه حفظ السجل حتى هناك.`,
  committed: (who, index, commit) =>
    `يرتفع لدى ${who} matchIndex لهذا التابع إلى ${index}، وcommitIndex إلى ${commit}: فذلك الإدخال من الفترة الحالية وتملكه أغلبية.`,
  earlierTerm: (who, index, term) =>
    `الإدخال ${index} تملكه أغلبية، لكنه لا يُعتمد لدى ${who}: فهو من الفترة ${term}، والقائد لا يعدّ النسخ إلا لإدخالات فترته.`,
  confirmed: (who, index) =>
    `معروف لدى ${who} أن سجل هذا التابع مطابق حتى الفهرس ${index}، فالرد لا يدل إلا على أنه يعمل.`,
  steppedBack: (who, index) => `لم يتطابق سجل التابع، فيصبح nextIndex له لدى ${who} ${index} وتُعاد المحاولة.`,
  rejectionIgnored: (who) => `لا تراجع لدى ${who}، لأن إدخالات أو لقطة في طريقها إلى هذا التابع.`,
  refused: (who) => `تتعذر تلبية هذا الطلب لدى ${who}، فيأتي الرد بالرفض.`,
  campaigned: (who) => `يبدأ ترشح ${who} فورًا بطلب من القائد.`,
  received: (who) => `تصل إلى ${who}؛ وليس في الورقة قاعدة لقبول هذه الرسالة أو رفضها.`,
}
