import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'

const root = fileURLToPath(new URL('../..', import.meta.url))

/** `path` is relative to the repository and uses forward slashes. */
export type Source = { path: string; text: string }

/** Reads our own code, which doesn't include the learners' programs in test/programs/. */
export function readSources(...folders: string[]): Source[] {
  return folders.flatMap((folder) =>
    readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' })
      .map((file) => path.posix.join(folder, file.replaceAll(path.sep, '/')))
      .filter((file) => /\.(ts|tsx|js|mjs)$/.test(file) && !file.startsWith('test/programs/'))
      .sort()
      .map((file) => ({ path: file, text: readFileSync(path.join(root, file), 'utf8') })),
  )
}

/** Preserves line numbers. */
export function stripComments(text: string): string {
  const token = /\/\/[^\n]*|\/\*[\s\S]*?\*\/|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"/g
  return text.replace(token, (match) => (match.startsWith('/') ? match.replace(/[^\n]/g, '') : match))
}

/** The CLI and the extras' commands, which own the process. */
export const isCommandLayer = (file: string) => /^lib\/(cli|extras\/[^/]+\/commands)\//.test(file)
