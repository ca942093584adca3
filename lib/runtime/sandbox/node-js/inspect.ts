/** Approximates `util.inspect`. As in Node.js the output isn't JSON, so `console.log(message)` violates the protocol. */
export function inspect(value: unknown, depth = 2): string {
  if (typeof value === 'string') return `'${value}'`
  if (typeof value === 'function') return `[Function: ${value.name}]`
  if (typeof value !== 'object' || value === null) return String(value)
  // Omit the stack, which refers to bundled code.
  if (value instanceof Error) return `${value.name}: ${value.message}`
  if (depth < 0) return Array.isArray(value) ? '[Array]' : '[Object]'
  const inspectChild = (item: unknown) => inspect(item, depth - 1)
  if (Array.isArray(value)) return enclose('[', value.map(inspectChild), ']')
  if (value instanceof Set) return `Set(${value.size}) ${enclose('{', Array.from(value, inspectChild), '}')}`
  const [kind, entries] =
    value instanceof Map ? [`Map(${value.size}) `, [...value]] : ['', Object.entries(value)]
  const fields = entries.map(
    ([name, item]) => `${kind === '' ? name : inspectChild(name)}: ${inspectChild(item)}`,
  )
  return kind + enclose('{', fields, '}')
}

function enclose(begin: string, items: string[], end: string): string {
  return items.length === 0 ? begin + end : `${begin} ${items.join(', ')} ${end}`
}

/** Approximates `util.format`. */
export function format(...parts: unknown[]): string {
  if (parts.length === 0) return ''
  const [first, ...args] = parts
  const text =
    typeof first === 'string' && args.length > 0
      ? first.replace(/%[sdifjoOc%]/g, (specifier) =>
          specifier === '%%' ? '%' : substitute(specifier, args),
        )
      : formatArg(first)
  return [text, ...args.map(formatArg)].join(' ')
}

function substitute(specifier: string, args: unknown[]): string {
  if (args.length === 0) return specifier
  const value = args.shift()
  if (specifier === '%c') return ''
  if (specifier === '%j') return JSON.stringify(value)
  return specifier === '%s' ? formatArg(value) : inspect(value)
}

function formatArg(part: unknown): string {
  return typeof part === 'string' ? part : inspect(part)
}
