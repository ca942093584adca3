/**
 * Escapes control characters and GitHub Actions workflow commands (`::` at the start of a line, `##[` anywhere).
 * Escaped JSON parses to the same data, because matches occur only inside strings and become `\uXXXX`.
 */
export function escapeOutput(text: string, allow: AllowedSequences = 'none'): string {
  return text
    .replace(controls[allow], (match) => (match.length > 1 ? match : escapeLast(match)))
    .replace(legacyCommand, escapeLast)
    .replace(command, '$& ')
}

/** Terminal sequences to leave intact. `progress` is colors plus the cursor movements that redraw a status line. */
export type AllowedSequences = 'none' | 'colors' | 'progress'

const control = String.raw`[\0-\x08\x0b-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]`
const color = String.raw`\x1b\[(?:[0127]|2[27]|3[1-69]|94)m`
const redraw = String.raw`\r\x1b\[J`
const controls = {
  none: new RegExp(control, 'g'),
  colors: new RegExp(`${color}|${control}`, 'g'),
  progress: new RegExp(`${redraw}|${color}|${control}`, 'g'),
}

// The Actions runner is written in .NET, whose default string comparison skips invisible characters.
const invisible = String.raw`\p{Cf}\p{M}\p{Lm}`
const command = new RegExp(String.raw`^[\t\p{Zs}${invisible}]*:(?=[${invisible}]*:)`, 'gmu')
const legacyCommand = new RegExp(String.raw`#[${invisible}]*#[${invisible}]*\[`, 'gu')

function escapeLast(text: string): string {
  const code = text.charCodeAt(text.length - 1)
  return `${text.slice(0, -1)}\\u${code.toString(16).padStart(4, '0')}`
}
