/** The texts of the snapshot scenario in Arabic. */
import type { snapshot as english } from './en.ts'

export const snapshot: typeof english = {
  crash: (who) => `لا يمكن أن ينمو السجل بلا نهاية، فتحذف العقد الإدخالات القديمة. ماذا لو احتاجتها عقدة أخرى؟ عطّل ${who}.`,
  away: (who, index) =>
    `في غياب ${who} ينتهي سجله عند الإدخال ${index}. أضف ثلاثة عناصر حتى يضغط القائد سجله، وهذا يحدث هنا أبكر بكثير من التبويبات الحقيقية.`,
  addButton: 'إضافة عناصر',
  compacted: (leader, index) =>
    `حلّت لدى ${leader} لقطة محل كل الإدخالات حتى ${index}، وهي القائمة كما صارت بعدها. أضف عنصرًا آخر.`,
  restart: (who, needed, leader, first) =>
    `الإدخال التالي اللازم لدى ${who} هو ${needed}، لكن سجل ${leader} يبدأ الآن عند ${first}. أعد ${who}.`,
  question: (who) => `كيف يتم لحاق ${who}؟`,
  answers: {
    entries: 'إدخالًا بعد إدخال',
    nothing: 'لا يمكن ذلك',
    snapshot: 'لقطة ثم إدخالات',
  },
  sends: (leader, index) =>
    `لا يمكن إرسال إدخالات حُذفت لدى ${leader}، فتُرسل InstallSnapshot. تقوم اللقطة مقام كل الإدخالات حتى lastIncludedIndex، أي ${index}.`,
  installed: (who, index) =>
    `حلّت اللقطة محل السجل والقائمة لدى ${who}. يقفز commitIndex إلى ${index}، لأن اللقطة لا تضم إلا إدخالات معتمدة.`,
  caughtUp: (who) => `اكتمل لحاق ${who}. تصل الإدخالات التي بعد اللقطة في رسائل AppendEntries عادية.`,

  takes: (who, index) => `أخذ لقطة لدى ${who} حتى الإدخال ${index}.`,
  asks: (who, to) => `سؤال من ${who} عن مقدار ما لدى ${to} من اللقطة.`,
  transfers: (who, to) => `إرسال اللقطة من ${who} إلى ${to}.`,
  installs: (who, index) => `تثبيت اللقطة لدى ${who} حتى الإدخال ${index}.`,
  label: 'لقطة',
  covers: (index) => `حلّت لقطة محل كل الإدخالات حتى ${index}`,
}
