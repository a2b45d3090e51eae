/** The texts of the figure-8 scenario in English. */

export const figure8 = {}
