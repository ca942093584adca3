export function didYouMean(suggestions: string[], fallback: string): string {
  return suggestions.length === 0 ? fallback : `Did you mean ${formatAlternatives(suggestions)}?`
}

/** "a, b, or c" */
function formatAlternatives(names: string[]): string {
  return new Intl.ListFormat('en', { type: 'disjunction' }).format(names)
}
