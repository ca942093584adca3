/** In its own module, so that the CLI can read it at startup without loading the playground. */
export const maxPlaygroundNodes = 100
