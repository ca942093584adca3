import { styleText } from 'node:util'

/** A semantic text style. Color must never be the only way information is conveyed. */
export type Tone =
  | 'good'
  | 'bad'
  | 'gold'
  | 'warn'
  | 'fresh'
  | 'accent'
  | 'strong'
  | 'title'
  | 'quiet'
  | 'code'
  | 'selected'

/** Styles text without changing its content or width. */
export type Paint = (tone: Tone, text: string) => string

export const paintPlain: Paint = (_tone, text) => text

/** Uses only the 16 standard colors, so the user's terminal theme applies. */
export const paintAnsi: Paint = (tone, text) =>
  text === '' ? text : styleText(styles[tone], text, { validateStream: false })

/** Follows no-color.org. FORCE_COLOR takes precedence, as it does in Node.js. */
export function shouldUseColor(env: { readonly [name: string]: string | undefined }): boolean {
  const { FORCE_COLOR: force } = env
  if (force !== undefined) return force !== '0' && force !== 'false'
  return (env.NO_COLOR ?? '') === '' && env.TERM !== 'dumb'
}

const styles: { [tone in Tone]: Parameters<typeof styleText>[0] } = {
  good: 'green',
  bad: 'red',
  gold: 'yellow',
  warn: 'yellow',
  fresh: ['bold', 'green'],
  accent: 'cyan',
  strong: 'bold',
  title: ['bold', 'cyan'],
  quiet: 'dim',
  code: 'cyan',
  selected: 'inverse',
}
