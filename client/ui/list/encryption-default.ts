/** Whether Keep and Replace link propose encryption for a list that has not been encrypted before. */
export const ENCRYPTS_BY_DEFAULT: boolean = false
