/** A value as Node's console shows it, nearly: an object is no JSON then, and whoever prints one must learn of it. */
export function inspect(value: unknown, depth = 2): string {
  if (typeof value === 'string') return `'${value}'`
  if (typeof value === 'function') return `[Function: ${value.name}]`
  if (typeof value !== 'object' || value === null) return String(value)
  // Its stack would be that of the bundle.
  if (value instanceof Error) return `${value.name}: ${value.message}`
  if (depth < 0) return Array.isArray(value) ? '[Array]' : '[Object]'
  const shown = (item: unknown) => inspect(item, depth - 1)
  if (Array.isArray(value)) return enclosed('[', value.map(shown), ']')
  if (value instanceof Set) return `Set(${value.size}) ${enclosed('{', Array.from(value, shown), '}')}`
  const [kind, entries] =
    value instanceof Map ? [`Map(${value.size}) `, [...value]] : ['', Object.entries(value)]
  const fields = entries.map(([name, item]) => `${kind === '' ? name : shown(name)}: ${shown(item)}`)
  return kind + enclosed('{', fields, '}')
}

function enclosed(begin: string, items: string[], end: string): string {
  return items.length === 0 ? begin + end : `${begin} ${items.join(', ')} ${end}`
}

/** What console.log makes of its arguments. */
export function format(...parts: unknown[]): string {
  const [first, ...others] = parts
  const text =
    typeof first === 'string' && others.length > 0
      ? first.replace(/%[sdifjoOc%]/g, (sign) => (sign === '%%' ? '%' : replacement(sign, others)))
      : shown(first, parts.length)
  return [text, ...others.map((part) => shown(part, 1))].join(' ')
}

function replacement(sign: string, others: unknown[]): string {
  if (others.length === 0) return sign
  const value = others.shift()
  if (sign === '%c') return ''
  if (sign === '%j') return JSON.stringify(value)
  return sign === '%s' ? shown(value, 1) : inspect(value)
}

function shown(part: unknown, parts: number): string {
  if (parts === 0) return ''
  return typeof part === 'string' ? part : inspect(part)
}
