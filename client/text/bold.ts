/** Removes Markdown's bold marks, which come along when a chat assistant's answer is copied. */

/** `**bold**` or `***bold***`. An attempt ends at the next two asterisks, so the search takes linear time. */
const BOLD = /(?<![*\\`])(\*{2,3})(?![\s/])([^*]+(?:\*[^*]+)*\*?)(?<![\s(])\1(?!\*)/g
/** Only scripts with letter case count, because Chinese and Japanese put no spaces around a bold word. */
const OPERAND_END = /[\p{LC}\d)\]]/u
const OPERAND_START = /[\p{LC}\d(-]/u

/** Leaves powers such as `2**3**4` and glob patterns alone. */
export function stripBold(line: string): string {
  return line.replaceAll(BOLD, (all: string, _mark: string, content: string, at: number) => {
    const [before, after] = [line.charAt(at - 1), line.charAt(at + all.length)]
    const isPower = OPERAND_END.test(before) && OPERAND_START.test(after)
    const isGlob = before === '/' && content.endsWith('/')
    return isPower || isGlob ? all : content
  })
}
