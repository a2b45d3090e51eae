/** The texts of the snapshot scenario in English. */

export const snapshot = {}
