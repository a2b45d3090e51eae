/** The scenarios’ questions in Arabic. */
import type { questions as english } from './en.ts'

export const questions: typeof english = {
  right: 'توقعك صحيح.',
  wrong: (answer) => `ليس تمامًا. الجواب: ${answer}.`,
  election: { text: 'ماذا تفعل العقد الأخرى؟', refuse: 'ترفض', grant: 'تمنح أصواتها', compete: 'تترشح أيضًا' },
  oneEdit: {
    text: (who) => `كم تأكيدًا من التابعين يجب أن يصل إلى ${who}؟`,
    one: 'واحد',
    two: 'اثنان',
    all: 'الأربعة كلهم',
  },
  leaderGone: { text: (who) => `ما دور ${who} بعد العودة؟`, leads: 'قائد من جديد', campaigns: 'مرشح', follows: 'تابع' },
  splitVote: { text: 'ما الذي ينهي التعادل؟', newTerm: 'فترة جديدة', changedVote: 'تغيير صوت' },
  cutInTwo: { text: 'كم قائدًا سيكون بعد ذلك؟', none: 'لا أحد', one: 'واحد', two: 'اثنان' },
  keptList: { text: 'متى يُتفق عليه؟', atOnce: 'فورًا', later: 'عندما يستيقظ هاتف آخر' },
}
