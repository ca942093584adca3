// @ts-check
// Stands in for string-width in the build. Its emoji patterns take 100 ms to compile, and it splits every line into
// graphemes. Nearly all lines that we print need neither, so it's only loaded for the first one that does.

// biome-ignore lint/suspicious/noControlCharactersInRegex: colours begin with one
const colours = /\u001b\[[\d;]*m/g

/**
 * Characters that always take one column: Latin, Greek, punctuation, arrows, mathematics, boxes, shapes, Braille, and
 * the one that stands for a space where `wrap` must not break.
 */
export const singleWidthPattern = /^[ -~¡-¬®-ſΑ-ω‐-‧‰-⁞⁰-₎←-⌋─-◼★☆✓-✘⠀-⣿\uE001]*$/

/** @type {typeof import('string-width').default} */
export default function stringWidth(text, options) {
  if (typeof text === 'string' && options === undefined) {
    const plain = text.replace(colours, '')
    if (singleWidthPattern.test(plain)) return plain.length
  }
  return require('string-width').default(text, options)
}
