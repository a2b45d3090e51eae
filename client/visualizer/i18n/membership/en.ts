/** The texts of the membership scenario in English. */

export const membership = {}
