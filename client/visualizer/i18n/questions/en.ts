/** The scenarios’ questions in English. */

export const questions = {}
