import type { format, InspectOptions } from 'node:util'

/** The exports of node-inspect-extracted, which is Node's own `util.inspect` without its native parts. */
export type Inspector = {
  inspect(value: unknown, options?: InspectOptions): string
  format: typeof format
  formatWithOptions(options: InspectOptions, ...parts: unknown[]): string
  getStringWidth(text: string): number
}

const { defineProperty, getOwnPropertyDescriptors, getPrototypeOf, create, is: isSameValue } = Object
const realGlobal = globalThis

/** Evaluates the library in this realm, so that no host code ever touches the program's objects. */
export function loadInspector(evaluate: (globals: object, URL: object) => unknown): Inspector {
  // The library reads these globals as it starts, but the sandbox doesn't have them.
  const placeholders = { Atomics: {}, WeakRef: class {}, FinalizationRegistry: class {} }
  const globals = create(null, {
    ...getOwnPropertyDescriptors(realGlobal),
    ...getOwnPropertyDescriptors(placeholders),
  })
  globals.globalThis = globals
  return evaluate(globals, class {}) as Inspector
}

/** Only V8 can see inside these objects. The library would show every promise as pending and every iterator as empty. */
export function labelOpaqueObjects(): void {
  const labels: [object, string][] = [
    [Promise.prototype, 'Promise { <state unknown> }'],
    [getPrototypeOf(new Map().keys()), '[Map Iterator] { <items unknown> }'],
    [getPrototypeOf(new Set().keys()), '[Set Iterator] { <items unknown> }'],
  ]
  for (const [prototype, label] of labels) {
    const property = { value: () => label, writable: true, configurable: true }
    defineProperty(prototype, Symbol.for('nodejs.util.inspect.custom'), property)
  }
}

/** Like `util.format`, but plain primitives don't load the library. */
export function formatParts(parts: unknown[], getInspector: () => Inspector): string {
  let text = ''
  for (let index = 0; index < parts.length; index++) {
    const part = parts[index]
    const mayBeFormatString = index === 0 && parts.length > 1
    if (!printsAsIs(part, mayBeFormatString)) return getInspector().format(...parts)
    text += index === 0 ? `${part}` : ` ${part}`
  }
  return text
}

function printsAsIs(part: unknown, mayBeFormatString: boolean): boolean {
  if (typeof part === 'string') return !mayBeFormatString || !part.includes('%')
  if (typeof part === 'number') return !isSameValue(part, -0)
  return typeof part === 'boolean' || part === undefined || part === null
}
