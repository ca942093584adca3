/** Copies plain data, renaming keys at every depth. Keeps `--json` output stable when internal names change. */
export function renameKeys(data: unknown, newNames: Record<string, string>): unknown {
  if (Array.isArray(data)) return data.map((item) => renameKeys(item, newNames))
  if (typeof data !== 'object' || data === null) return data
  return Object.fromEntries(
    Object.entries(data).map(([key, value]) => [
      Object.hasOwn(newNames, key) ? newNames[key] : key,
      renameKeys(value, newNames),
    ]),
  )
}
