/** Returns the program's default export, or an error message if it isn't a function. */
export function resolveDefaultExport(exported: unknown): ((node: unknown) => unknown) | string {
  const main = typeof exported === 'function' ? exported : (exported as { default?: unknown })?.default
  if (typeof main === 'function') return main as (node: unknown) => unknown
  const expected = 'must export a default function, as in "export default function (node) { … }"'
  if (main === undefined) return `${expected}, or read messages from stdin`
  return `${expected}, but its default export has type ${main === null ? 'null' : typeof main}`
}
