/** Matches `quote` unless it starts or ends inside a number: "5" isn't in "500", "0.5", "5,000" or "5_000". */
export function matchQuote(quote: string): RegExp {
  const start = /^\d/.test(quote) ? /(?<!\w|\d[.,])/.source : ''
  const end = /\d$/.test(quote) ? /(?![.,_e]?\d)/.source : ''
  return new RegExp(start + quote.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&') + end, 'g')
}

export function containsQuote(text: string, quote: string): boolean {
  return matchQuote(quote).test(text)
}
