/** Strips the timestamp and sender that chat apps put before each copied or exported message. */

const TIME = String.raw`\p{Nd}{1,2}(?:[:.]|\sh\s)\p{Nd}{2}(?:[:.]\p{Nd}{2})?`
const DATE_SEPARATOR = String.raw`[\u200e\u200f]?[./-]\s?`
/** "12/20/26, 6:04 PM - ", "20.12.26, 18:04 - ": WhatsApp on Android. */
const DATED = String.raw`\u200f?\p{Nd}{1,4}${DATE_SEPARATOR}\p{Nd}{1,2}${DATE_SEPARATOR}\p{Nd}{1,4}[.,،]*\s[^\-–:]{0,12}${TIME}[^\-–:]{0,12}\s[\-–]\s`
/** "[20.12.26, 18:04:11] ": WhatsApp on iPhone, and copied messages. */
const BRACKETS = String.raw`\[[^\]]*${TIME}[^\]]*\]\s`
const SENDER = String.raw`[^:\t]{1,60}:\s`
/** On iPhone, WhatsApp prefixes its system messages with this invisible left-to-right mark. */
const SYSTEM_MARK = '\u200e'
const WHATSAPP_PREFIX = new RegExp(`^${SYSTEM_MARK}?(?:${BRACKETS}|${DATED})${SENDER}`, 'u')
/** "18:04 ⇥ ", "6:04 PM ⇥ ": LINE. */
const TABBED = String.raw`(?:\p{L}{1,2}\s?)?${TIME}(?:\s?\p{L}{1,2})?\t`
/** Prefixes of LINE ("18:04 ⇥ Robin ⇥ ") and KakaoTalk ("[Robin] [6:04 PM] " or "2026. 12. 20. 오후 6:04, Robin : "). */
const LINE_OR_KAKAO_PREFIX = new RegExp(
  String.raw`^(?:${TABBED}[^\t]+\t|\[[^\]]+\]\s${BRACKETS}|\p{Nd}{4}[^:,]{6,20}${TIME},\s[^:\t]{1,60}\s:\s)`,
  'u',
)
/** "Robin, [20.12.26 18:04]": Telegram puts this on its own line above a message. */
const TELEGRAM_HEADER = new RegExp(String.raw`^[^\t]{1,60},\s\[[^\]]*${TIME}[^\]]*\]:?$`, 'u')
/** A system notice without a sender, such as "Robin created the group". */
const NOTICE = new RegExp(`^${SYSTEM_MARK}?(?:${BRACKETS}${SYSTEM_MARK}|${DATED}(?!${SENDER}))`, 'u')
const LINE_NOTICE = new RegExp(String.raw`^${TABBED}(?:\t|[^\t]+$)`, 'u')
const CHATS: readonly (readonly [sent: RegExp, notice: RegExp | null])[] = [
  [WHATSAPP_PREFIX, NOTICE],
  [LINE_OR_KAKAO_PREFIX, LINE_NOTICE],
  [TELEGRAM_HEADER, null],
]
/** An export from WhatsApp on Android starts with a long notice about encryption. */
const ENCRYPTED = /^.{50,}[.。।]$/u
/** "Saved on: 2026/12/20 18:10": the second line of a LINE or KakaoTalk export. */
const SAVED = new RegExp(String.raw`^[^:：\p{Nd}]{3,40}[:：].*\p{Nd}{4}.*\s${TIME}`, 'u')
/** The date separator lines in LINE and KakaoTalk exports. */
const DAY =
  /^(?:-{5,}\s.*|(?:\p{L}+,\s)?\d{1,4}[./-]\d{1,2}[./-]\d{1,4}(?:\s?\(?\p{L}+\)?)?|\d{4}[年년]\s?\d+[月월]\s?\d+[日일].{0,8})$/u
/**
 * Attachment placeholders: "<Media omitted>", "[Photo]", "IMG-20261220-WA0001.jpg (file attached)", and "null" for
 * content that WhatsApp cannot export.
 */
const ATTACHMENT = /^\u200e?(?:null|<[^<>]+>|\[\p{L}[^[\]]+\]|.+\.[a-z][a-z\d]{2,4} \([^()]+\))$/iu
/** A suffix such as "<This message was edited>". */
const EDITED = /\s\u200e?<[^<>]+\s[^<>]+>$/

/**
 * Returns the message texts, or the same array if `lines` (already cleaned) are not a chat. A single line with a time,
 * such as "[12:30] Lunch", is ordinary text.
 */
export function stripChatPrefixes(lines: readonly string[]): readonly string[] {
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
      const message = line.replace(stamp, '')
      return message.startsWith(SYSTEM_MARK) || ATTACHMENT.test(message) ? [] : [message.replace(EDITED, '')]
    })
  }
  return lines
}

/**
 * Whether `before`, the text preceding a quoted block, is a LINE message prefix. Unlike a table cell, a quoted message
 * keeps its line breaks.
 */
export const isMessage = (before: string): boolean => LINE_OR_KAKAO_PREFIX.test(before)
