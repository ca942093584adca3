// Other languages send 64-bit ids, hashes and nanoseconds, which JSON.parse would round. Inside the workbench such an
// integer is a string, written like a BigInt: "1152921504606846977n".

const manyDigits = /\d{16}/
const stringOrNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g

/** JSON text in which each integer that parsing would change is a string. */
export function quoteBigIntegers(json: string): string {
  if (!manyDigits.test(json)) return json
  return json.replace(stringOrNumber, (token) => (isBig(token) ? `"${token}n"` : token))
}

/** Undoes `quoteBigIntegers`. */
export function unquoteBigIntegers(json: string): string {
  if (!manyDigits.test(json)) return json
  return json.replace(stringOrNumber, (token, at: number) => {
    const digits = token.slice(1, -2)
    const isKey = json[at + token.length] === ':'
    return token.endsWith('n"') && isBig(digits) && !isKey ? digits : token
  })
}

const isBig = (text: string) => /^-?[1-9]\d{15,}$/.test(text) && `${Number(text)}` !== text
