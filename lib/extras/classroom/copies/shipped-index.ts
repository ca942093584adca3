import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { attempt } from 'es-toolkit/util'
import { getLanguage, type Language } from '../../../common/language.ts'
import { fingerprintCode } from './fingerprint.ts'

/** The fingerprints of one task's code in one language. `folder` is the task's, as in `1-naive-broadcast/4-batching`. */
export type TaskFingerprints = {
  folder: string
  language: Language
  /** The code in the stub and the hints. Every learner may use it, so it isn't evidence of copying. */
  supplied: number[]
  /** `file` is relative to the package, with forward slashes. The reference solution comes first. */
  programs: { file: string; fingerprints: number[] }[]
}

/** The build saves the index in `dist/`, because computing it takes longer than grading most submissions. */
export const shippedIndexName = 'shipped-fingerprints.json'

export function readShippedIndex(root: string): TaskFingerprints[] {
  return JSON.parse(readFileSync(path.join(root, 'dist', shippedIndexName), 'utf8'))
}

/** Fingerprints every program in the `solutions/` folder of the package at `root`, without its task's supplied code. */
export function buildShippedIndex(root: string, stripTypes: (source: string) => string): TaskFingerprints[] {
  // An author's unfinished task must not break the build. `dev check` reports it.
  const read = (file: string) =>
    existsSync(path.join(root, file)) ? readFileSync(path.join(root, file), 'utf8') : ''
  // An unfinished program, or a fragment in a hint, may not parse.
  const fingerprint = (source: string, language: Language) => [
    ...(attempt(() => fingerprintCode(language === 'ts' ? stripTypes(source) : source, language))[1] ?? []),
  ]
  const files = readdirSync(path.join(root, 'solutions'), { recursive: true, encoding: 'utf8' })
    .map((file) => file.replaceAll(path.sep, '/'))
    .filter((file) => /^\d.*\.([jt]s|go)$/.test(file))
    .sort()
  return files
    .filter((file) => /\/solution\.(ts|go)$/.test(file))
    .map((solution) => {
      const folder = path.posix.dirname(solution)
      const language = getLanguage(solution)
      const listing = new RegExp(`(?<=^\`{3}${language}$).*?(?=^\`{3})`, 'gms')
      const hints = read(`exercises/${folder}/hints.md`).match(listing) ?? []
      const supplied = [read(`exercises/${folder}/stub.${language}`), ...hints].flatMap((source) =>
        fingerprint(source, language),
      )
      const others = files.filter(
        (file) => file.startsWith(`${folder}/`) && getLanguage(file) === language && file !== solution,
      )
      const programs = [solution, ...others].map((name) => {
        const file = `solutions/${name}`
        return {
          file,
          fingerprints: fingerprint(read(file), language).filter((hash) => !supplied.includes(hash)),
        }
      })
      return { folder, language, supplied, programs }
    })
}
