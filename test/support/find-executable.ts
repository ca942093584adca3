import which from 'which'

/** Returns the path of the first of these programs found on the PATH. */
export function findExecutable(...names: string[]): string | undefined {
  return names.map((name) => which.sync(name, { nothrow: true })).find((path) => path !== null)
}
