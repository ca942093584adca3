import { basename } from 'node:path'
import type { Task } from './task.ts'

/** The languages that have a stub for every task. A JavaScript program counts as TypeScript. */
export const languageNames = { ts: 'TypeScript', go: 'Go' } as const

export type Language = keyof typeof languageNames

export const languages = Object.keys(languageNames) as Language[]

export function getLanguage(file: string): Language {
  return /\.go$/i.test(file) ? 'go' : 'ts'
}

/** The Go module in a workspace. Learners often have a `go` folder of their own, which a new go.mod would break. */
export const goModuleFolder = 'go-tasks'

/** Each Go program needs a folder of its own, such as `1.5-partition-healing`. */
export function getGoFolderName({ number, folder }: Task): string {
  return `${number}-${basename(folder).replace(/^\d+-/, '')}`
}
