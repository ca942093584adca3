/** Builds a lookup key that ignores case, punctuation, spaces and plurals. */
export function normalizeTerm(term: string): string {
  return tokenizeTerm(term).join('')
}

export function tokenizeTerm(term: string): string[] {
  const words = term.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []
  return words.map(singularize)
}

function singularize(word: string): string {
  return /[^ius]s$/.test(word) && word.length > 3 ? word.slice(0, -1) : word
}
