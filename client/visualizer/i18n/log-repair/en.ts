/** The texts of the log-repair scenario in English. */

export const logRepair = {}
