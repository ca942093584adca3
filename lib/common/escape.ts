// Characters that can't be told apart on a screen become `\uXXXX`, which a learner can paste into JSON or JavaScript.

/** Controls, blanks, accents that merge with their letter, and the parts of emoji whose width depends on the terminal. */
const invisible = /[\p{C}\p{Z}\p{DI}\p{Script=Inherited}\p{Emoji_Modifier}\p{RI}\u2800\ufffd]/u

/** Prose needs these, but they join their neighbors or, in right-to-left scripts, reorder a table's row. */
const contextual = new RegExp(
  String.raw`[\p{M}\u0590-\u08ff\u0d4e\u0e33\u0eb3\u1100-\u11ff\ua960-\ua97f\ud7b0-\ud7ff` +
    String.raw`\ufb1d-\ufdff\ufe70-\ufefe\uff9e\uff9f\u{10800}-\u{11fff}\u{1e800}-\u{1efff}]`,
  'u',
)

/**
 * Whether a character is invisible, or changes when normalized.
 * Line wrapping normalizes text, which would turn the ångström sign into the letter Å.
 */
const isInvisible = (character: string) => invisible.test(character) || character.normalize() !== character

const toEscape = (character: string) =>
  character.replace(/./gs, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)

/** For a program's own words, which may quote a value. Newlines and tabs are its layout, so they stay. */
export function escapeText(text: string): string {
  return text.replace(/[^ -~\n\t]/gu, (character) =>
    isInvisible(character) ? toEscape(character) : character,
  )
}

/**
 * Unindented JSON that parses to the same value, and survives every renderer. Backticks would start a code span, and
 * both HTML and line wrapping collapse repeated spaces.
 */
export function escapeJson(json: string): string {
  return json.replace(/[^ -_a-~]|(?<= ) /gu, (character) =>
    character === '`' || isInvisible(character) || contextual.test(character)
      ? toEscape(character)
      : character,
  )
}
