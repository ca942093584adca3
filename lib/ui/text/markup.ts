import { sanitize } from './text.ts'

/** Any text as HTML and XML show it: as it is, and never as markup. It may stand between tags and in quotes. */
export function escapeMarkup(text: string): string {
  return sanitize(text)
    .replace(noCharacters, '')
    .replace(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`)
}

/** XML allows them in no form (https://www.w3.org/TR/xml/#charsets). */
const noCharacters = /[\uFFFE\uFFFF]|\p{Surrogate}/gu
