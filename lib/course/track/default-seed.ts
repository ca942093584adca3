/** Fixed, so that the same program always gets the same verdict. */
export const defaultSeed = 1

/** Run seeds start at 1,000 times the grading's seed, and must remain safe integers. */
export const maxSeed = 999_999_999_999
