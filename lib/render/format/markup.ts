import { sanitize } from './text.ts'

/** Escapes text for HTML or XML content and quoted attributes. */
export function escapeMarkup(text: string): string {
  return sanitize(text)
    .replace(illegalCharacters, '')
    .replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`)
}

/** Illegal in XML even when escaped (https://www.w3.org/TR/xml/#charsets). */
const illegalCharacters = /[\uFFFE\uFFFF]|\p{Surrogate}/gu
