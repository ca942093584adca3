import { readFileSync } from 'node:fs'
import path from 'node:path'
import { findPackageRoot } from '../../lib/course/track/root.ts'

export const programsFolder = path.join(findPackageRoot(), 'test', 'programs')

/** Returns the path of a file in test/programs/. A name without an extension means a `.ts` file. */
export function locateProgram(name: string): string {
  // path.extname() would take the dot in a task's number for the start of an extension.
  const hasExtension = /\.[a-z]+$/.test(name)
  return path.join(programsFolder, hasExtension ? name : `${name}.ts`)
}

export const readProgram = (name: string) => readFileSync(locateProgram(name), 'utf8')
