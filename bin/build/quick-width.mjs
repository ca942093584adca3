// @ts-check
// A fast path for string-width, which takes 100 ms to compile its emoji patterns and splits every line into
// graphemes. Most of our output needs neither, so the package is loaded lazily.

// biome-ignore lint/suspicious/noControlCharactersInRegex: ANSI codes start with ESC
const ansiColorPattern = /\u001b\[[\d;]*m/g

/**
 * Characters that are always one column wide: Latin, Greek, punctuation, arrows, math, box drawing, shapes, Braille,
 * and U+E001, our placeholder for a non-breaking space.
 */
export const singleWidthPattern = /^[ -~¡-¬®-ſΑ-ω‐-‧‰-⁞⁰-₎←-⌋─-◼★☆✓-✘⠀-⣿\uE001]*$/

/** @type {typeof import('string-width').default} */
export default function stringWidth(text, options) {
  if (typeof text === 'string' && options === undefined) {
    const plain = text.replace(ansiColorPattern, '')
    if (singleWidthPattern.test(plain)) return plain.length
  }
  return require('string-width').default(text, options)
}
