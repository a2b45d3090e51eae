/** Removes what chats write before each message when it is copied or exported: the time and the name of the sender. */

const TIME = String.raw`\p{Nd}{1,2}(?:[:.]|\sh\s)\p{Nd}{2}(?:[:.]\p{Nd}{2})?`
const POINT = String.raw`[\u200e\u200f]?[./-]\s?`
/** "12/20/26, 6:04 PM - ", "20.12.26, 18:04 - ": WhatsApp on Android. */
const DATED = String.raw`\u200f?\p{Nd}{1,4}${POINT}\p{Nd}{1,2}${POINT}\p{Nd}{1,4}[.,،]*\s[^\-–:]{0,12}${TIME}[^\-–:]{0,12}\s[\-–]\s`
/** "[20.12.26, 18:04:11] ": WhatsApp on iPhones, and messages that were copied. */
const BRACKETS = String.raw`\[[^\]]*${TIME}[^\]]*\]\s`
const SENDER = String.raw`[^:\t]{1,60}:\s`
/** What the program itself says has this invisible mark on iPhones. */
const MARK = '\u200e'
const SENT = new RegExp(`^${MARK}?(?:${BRACKETS}|${DATED})${SENDER}`, 'u')
/** "18:04 ⇥ ", "6:04 PM ⇥ ": LINE. */
const TABBED = String.raw`(?:\p{L}{1,2}\s?)?${TIME}(?:\s?\p{L}{1,2})?\t`
/** "18:04 ⇥ Robin ⇥ " of LINE, "[Robin] [6:04 PM] " and "2026. 12. 20. 오후 6:04, Robin : " of KakaoTalk. */
const OTHER = new RegExp(String.raw`^(?:${TABBED}[^\t]+\t|\[[^\]]+\]\s${BRACKETS}|\p{Nd}{4}[^:,]{6,20}${TIME},\s[^:\t]{1,60}\s:\s)`, 'u')
/** "Robin, [20.12.26 18:04]": a line of its own above a message of Telegram. */
const ABOVE = new RegExp(String.raw`^[^\t]{1,60},\s\[[^\]]*${TIME}[^\]]*\]:?$`, 'u')
/** "Robin created the group": no sender. */
const NOTICE = new RegExp(`^${MARK}?(?:${BRACKETS}${MARK}|${DATED}(?!${SENDER}))`, 'u')
const OTHER_NOTICE = new RegExp(String.raw`^${TABBED}(?:\t|[^\t]+$)`, 'u')
const CHATS: readonly (readonly [sent: RegExp, notice: RegExp | null])[] = [
  [SENT, NOTICE],
  [OTHER, OTHER_NOTICE],
  [ABOVE, null],
]
/** WhatsApp on Android begins with some sentences about encryption. */
const ENCRYPTED = /^.{50,}[.。।]$/u
/** "Saved on: 2026/12/20 18:10": the second line of LINE and KakaoTalk. */
const SAVED = new RegExp(String.raw`^[^:：\p{Nd}]{3,40}[:：].*\p{Nd}{4}.*\s${TIME}`, 'u')
/** These have a line for each day. */
const DAY = /^(?:-{5,}\s.*|(?:\p{L}+,\s)?\d{1,4}[./-]\d{1,2}[./-]\d{1,4}(?:\s?\(?\p{L}+\)?)?|\d{4}[年년]\s?\d+[月월]\s?\d+[日일].{0,8})$/u
/** "<Media omitted>", "[Photo]", "IMG-20261220-WA0001.jpg (file attached)", and "null" for what WhatsApp cannot export. */
const PICTURE = /^\u200e?(?:null|<[^<>]+>|\[\p{L}[^[\]]+\]|.+\.[a-z][a-z\d]{2,4} \([^()]+\))$/iu
/** "<This message was edited>" */
const EDITED = /\s\u200e?<[^<>]+\s[^<>]+>$/

/** `lines` are cleaned. The same array if they are no chat. Single lines with a time are text: "[12:30] Lunch". */
export function withoutStamps(lines: readonly string[]): readonly string[] {
  const [first = '', second = ''] = lines.filter((line) => line !== '')
  const isSaved = SAVED.test(second)
  for (const [stamp, notice] of CHATS) {
    const isSent = (line: string): boolean => stamp.test(line)
    const isNotice = (line: string): boolean => !isSent(line) && notice?.test(line) === true
    const sent = lines.filter(isSent).length
    const isCopied = sent > 1 && sent >= lines.filter(isNotice).length && (isSent(first) || isNotice(first))
    if (sent === 0 || !(isCopied || isSaved || (isNotice(first) && ENCRYPTED.test(first)))) continue
    const messages = isSaved ? lines.slice(lines.findIndex(isSent)).filter((line) => !DAY.test(line)) : lines
    return messages.flatMap((line) => {
      if (!isSent(line)) return isNotice(line) ? [] : [line]
      const words = line.replace(stamp, '')
      return words.startsWith(MARK) || PICTURE.test(words) ? [] : [words.replace(EDITED, '')]
    })
  }
  return lines
}

/** Of LINE. A quoted message has several lines, unlike the cell of a table. `before`: what the line has before the message. */
export const isMessage = (before: string): boolean => OTHER.test(before)
