/** Fixed, so that the same program always gets the same verdict. */
export const defaultSeed = 1
