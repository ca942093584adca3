/** The function that a program exports by default, or what is wrong with what it exports. */
export function resolveDefaultExport(exported: unknown): ((node: unknown) => unknown) | string {
  const main = typeof exported === 'function' ? exported : (exported as { default?: unknown })?.default
  return typeof main === 'function' ? (main as (node: unknown) => unknown) : notAFunction(main)
}

const neither = ', and it does not read messages from standard input either'

function notAFunction(main: unknown): string {
  const what = main === undefined ? 'nothing' : main === null ? 'null' : typeof main
  return `must export a function by default, as in "export default function (node) { … }"; its default export is ${what}${main === undefined ? neither : ''}`
}
