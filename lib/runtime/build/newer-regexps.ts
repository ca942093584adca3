/** Spares most programs the parser. */
const mayHaveNewerRegExp = /\(\?[ims-]+:|(\(\?<[^=!>][^>\n]{0,99}>).*\1/

/**
 * Finds a regular expression literal with ES2025's modifiers or duplicate group names. Node.js 20 and 22 reject those,
 * and esbuild can't translate them. The position is 1-based.
 */
export async function findNewerRegExp(code: string): Promise<{ line: number; column: number } | undefined> {
  if (!mayHaveNewerRegExp.test(code)) return undefined
  const { parse } = await import('acorn')
  const findError = (ecmaVersion: 2024 | 2025) => {
    try {
      parse(code, { ecmaVersion, allowAwaitOutsideFunction: true })
      return undefined
    } catch (error) {
      return (error as { loc?: { line: number; column: number } }).loc
    }
  }
  const position = findError(2024)
  return position && !findError(2025) ? { line: position.line, column: position.column + 1 } : undefined
}
