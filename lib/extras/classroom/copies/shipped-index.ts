import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { fingerprintCode } from './fingerprint.ts'

/** The fingerprints of one task's code. `folder` is the task's, as in `1-naive-broadcast/4-batching`. */
export type TaskFingerprints = {
  folder: string
  stub: number[]
  /** `file` is relative to the package, with forward slashes. The reference solution comes first. */
  programs: { file: string; fingerprints: number[] }[]
}

/** The build saves the index in `dist/`, because computing it takes longer than grading most submissions. */
export const shippedIndexName = 'shipped-fingerprints.json'

export function readShippedIndex(root: string): TaskFingerprints[] {
  return JSON.parse(readFileSync(path.join(root, 'dist', shippedIndexName), 'utf8'))
}

/** Fingerprints every program in the `solutions/` folder of the package at `root`, without its stub's code. */
export function buildShippedIndex(root: string, stripTypes: (source: string) => string): TaskFingerprints[] {
  const fingerprintFile = (file: string) => {
    try {
      return [...fingerprintCode(stripTypes(readFileSync(path.join(root, file), 'utf8')))]
    } catch {
      // An author's unfinished task must not break the build. `dev check` reports it.
      return []
    }
  }
  const files = readdirSync(path.join(root, 'solutions'), { recursive: true, encoding: 'utf8' })
    .map((file) => file.replaceAll(path.sep, '/'))
    .filter((file) => /^\d.*\.[jt]s$/.test(file))
    .sort()
  return files
    .filter((file) => file.endsWith('/solution.ts'))
    .map((solution) => {
      const folder = path.posix.dirname(solution)
      const stub = fingerprintFile(`exercises/${folder}/stub.ts`)
      const others = files.filter((file) => file.startsWith(`${folder}/`) && file !== solution)
      const programs = [solution, ...others].map((name) => {
        const file = `solutions/${name}`
        return { file, fingerprints: fingerprintFile(file).filter((hash) => !stub.includes(hash)) }
      })
      return { folder, stub, programs }
    })
}
