/** The JavaScript runtimes whose own APIs the sandbox lacks, by the name of their global. */
export const otherRuntimes = ['Bun', 'Deno'] as const
export type OtherRuntime = (typeof otherRuntimes)[number]

/** How a Bun program reads lines from stdin. */
export const consoleInputFeature = 'reading lines from `console`'

/** The runtime that has a global or feature that the sandbox lacks. */
export function findRuntimeOfFeature(feature: string): OtherRuntime | undefined {
  return feature === consoleInputFeature ? 'Bun' : otherRuntimes.find((name) => name === feature)
}

/** The runtime that can resolve an import that Node.js can't. `@std` is Deno's library, mapped in deno.json. */
export function findRuntimeOfImport(name: string): OtherRuntime | undefined {
  if (/^bun(:|$)/.test(name)) return 'Bun'
  return /^((jsr|npm|https?):|@std\/)/.test(name) ? 'Deno' : undefined
}

/** The words after --bin that run `file`. Deno can't prompt for a permission, because its stdin is a pipe. */
export function getRuntimeCommand(runtime: OtherRuntime, file: string): string[] {
  return runtime === 'Bun' ? ['bun', file] : ['deno', 'run', '--allow-all', file]
}
