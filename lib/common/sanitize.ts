import { stripVTControlCharacters } from 'node:util'

/** Strips terminal escapes and control characters, except newlines, from untrusted text. */
export function sanitize(text: string): string {
  return stripVTControlCharacters(text).replaceAll('\t', '  ').replace(controlCharacters, '')
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: matching them is the purpose
const controlCharacters = /[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u2028-\u202e\u2066-\u2069]/g
