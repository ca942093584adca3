// Programs in other languages send 64-bit integers, which JSON.parse would round. The workbench represents
// them as strings in BigInt notation: "1152921504606846977n".

const minDigits = 16
const stringOrNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g

/** Quotes every integer in `json` that parsing would alter. */
export function quoteBigIntegers(json: string): string {
  if (!hasManyDigits(json)) return json
  return json.replace(stringOrNumber, (token) => (losesPrecision(token) ? `"${token}n"` : token))
}

/** Undoes `quoteBigIntegers`. */
export function unquoteBigIntegers(json: string): string {
  if (!hasManyDigits(json)) return json
  return json.replace(stringOrNumber, (token, offset: number) => {
    const digits = token.slice(1, -2)
    const isKey = json[offset + token.length] === ':'
    return token.endsWith('n"') && losesPrecision(digits) && !isKey ? digits : token
  })
}

/** Scans each window backward, and so skips most characters. A regular expression is slow on long arrays of numbers. */
function hasManyDigits(text: string): boolean {
  let start = 0
  while (start + minDigits <= text.length) {
    let index = start + minDigits - 1
    while (index >= start && isDigit(text.charCodeAt(index))) index--
    if (index < start) return true
    start = index + 1
  }
  return false
}

const isDigit = (code: number) => code >= 0x30 && code <= 0x39

const losesPrecision = (text: string) => /^-?[1-9]\d{15,}$/.test(text) && `${Number(text)}` !== text
