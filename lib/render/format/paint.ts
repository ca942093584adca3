import { Chalk } from 'chalk'

/** A semantic text style. Color must never be the only way information is conveyed. */
export type Tone = keyof typeof styles

/** Styles text without changing its content or width. */
export type Paint = (tone: Tone, text: string) => string

export const paintPlain: Paint = (_tone, text) => text

/** Uses only the 16 standard colors, so the user's terminal theme applies. */
export const paintAnsi: Paint = (tone, text) => styles[tone](text)

/** Styles `code spans`, and applies `proseTone` to the rest. Without color, the backticks stay. */
export function paintCodeSpans(text: string, paint: Paint, proseTone?: Tone): string {
  if (paint === paintPlain) return text
  // Nested styles don't survive line wrapping, so each part is painted separately.
  const parts = text.split(/`([^`\n]+)`/).map((part, index) => {
    const tone = index % 2 === 1 ? 'code' : proseTone
    return tone ? paint(tone, part) : part
  })
  return parts.join('')
}

/** Follows no-color.org. FORCE_COLOR takes precedence, as it does in Node.js. */
export function shouldUseColor(env: { readonly [name: string]: string | undefined }): boolean {
  const { FORCE_COLOR: force } = env
  if (force !== undefined) return force !== '0' && force !== 'false'
  return (env.NO_COLOR ?? '') === '' && env.TERM !== 'dumb'
}

// Callers decide whether to use color; see `shouldUseColor`.
const chalk = new Chalk({ level: 1 })

const styles = {
  good: chalk.green,
  bad: chalk.red,
  star: chalk.yellow,
  // Yellow text is hard to read on light themes.
  warn: chalk.magenta,
  fresh: chalk.bold.green,
  accent: chalk.cyan,
  strong: chalk.bold,
  title: chalk.bold.cyan,
  quiet: chalk.dim,
  code: chalk.cyan,
  keyword: chalk.magenta,
  literal: chalk.blueBright,
  selected: chalk.inverse,
}
