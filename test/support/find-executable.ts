import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'

/** The path of the first of these programs that is on the PATH. `.ci/run` installs those that tests ask for. */
export function findExecutable(...names: string[]): string | undefined {
  const places = (process.env.PATH ?? '').split(delimiter)
  return names.flatMap((name) => places.map((place) => join(place, name))).find((path) => existsSync(path))
}
