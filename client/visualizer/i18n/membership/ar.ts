/** The texts of the membership scenario in Arabic. */
import type { membership as english } from './en.ts'

export const membership: typeof english = {
  open: (majority, voters, who) =>
    `تصوّت ثلاثة تبويبات، فالأغلبية ${majority} من ${voters}. افتح القائمة في تبويب رابع، ${who}.`,
  openButton: (who) => `فتح ${who}`,
  notMember: (who) => `سجل ${who} فارغ، ولا عضوية له بعد. قائمة الأعضاء، وتسمى التكوين، لا تتغير إلا بإدخال في السجل.`,
  learner: (who, majority, voters) =>
    `أضاف القائد ${who} بصفة متعلم يتلقى الإدخالات بلا صوت. الأغلبية ${majority} من ${voters}، فلا ينتظر أي اعتماد لحاق ${who}.`,
  caughtUp: (who) => `اكتمل لحاق ${who}. بعد ذلك يضيف القائد تكوينًا يمنح ${who} صوتًا.`,
  question: 'كم عقدة يجب أن تحفظ هذا الإدخال لاعتماده؟',
  someOf: (some, of) => `${some} من ${of}`,
  appended: (majority, voters) =>
    `يسري التكوين عند إضافته لا عند اعتماده: هذا الإدخال يحتاج منذ الآن إلى ${majority} من ${voters}. وعلى التغيير التالي انتظار هذا الاعتماد.`,
  leave: (who, leaver) => `تم اعتماد التغيير، وصار لدى ${who} صوت. والآن اطلب مغادرة ${leaver}.`,
  leaveButton: (who) => `مغادرة ${who}`,
  removed: (who, majority, voters) =>
    `تمت إزالة ${who}، والأغلبية ${majority} من ${voters}. يتغير المصوّتون واحدًا واحدًا، فتتقاطع كل أغلبية قديمة مع كل أغلبية جديدة، ولا يكون لفترة واحدة قائدان.`,

  opens: (who) => `فتح القائمة لدى ${who} لأول مرة.`,
  appends: (who, majority, voters) => `إضافة قائمة أعضاء جديدة لدى ${who}، والأغلبية فيها ${majority} من ${voters}.`,
  joining: 'قيد الانضمام',
  openedMark: 'فتح',
}
