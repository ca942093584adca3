/** The package ships no types, so this declares the parts we use. */
declare module 'marked-terminal' {
  import type { MarkedExtension } from 'marked'

  type Style = (text: string) => string

  export type TerminalOptions = {
    [part in
      | 'code'
      | 'blockquote'
      | 'html'
      | 'heading'
      | 'firstHeading'
      | 'hr'
      | 'listitem'
      | 'table'
      | 'paragraph'
      | 'strong'
      | 'em'
      | 'codespan'
      | 'del'
      | 'link'
      | 'href']: Style
  } & {
    width: number
    showSectionPrefix: boolean
    reflowText: boolean
    emoji: boolean
    /** Indent for lists, block quotes and code. */
    tab: number
  }

  /** `theme` is passed to cli-highlight. */
  export function markedTerminal(
    options: TerminalOptions,
    highlight: { theme: { [token: string]: Style } },
  ): MarkedExtension
}
