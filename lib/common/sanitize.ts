import { stripVTControlCharacters } from 'node:util'
import { escapeText } from './escape.ts'

/** Strips terminal escapes and control characters, except newlines, from untrusted text. */
export function sanitize(text: string): string {
  return stripVTControlCharacters(text).replaceAll('\t', '  ').replace(controlCharacters, '')
}

/** A log may quote a value, so its invisible characters are escaped instead of stripped. Only its colors are dropped. */
export function sanitizeLog(text: string): string {
  return escapeText(text.replace(colorsAndLineEnds, '')).replaceAll('\t', '  ')
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: ANSI styles start with ESC
const colorsAndLineEnds = /\u001b\[[\d;]*m|\r(?=\n)/g

// biome-ignore lint/suspicious/noControlCharactersInRegex: matching them is the purpose
const controlCharacters = /[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u2028-\u202e\u2066-\u2069]/g
