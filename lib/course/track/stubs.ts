import { join } from 'node:path'
import type { Language } from '../../common/language.ts'
import { readCourseFile } from '../installation/build-guard.ts'
import { allTasks, loadTrack } from './load.ts'
import { readExerciseFile } from './root.ts'
import type { Task } from './task.ts'

export function readStub({ folder }: Task, language: Language = 'ts'): string {
  return readCourseFile(join(folder, `stub.${language}`))
}

/**
 * Whether `source` is the task's current stub or a recorded one, in any language, however it's formatted. Without a
 * task, any task's stub counts. A comment is an edit, so an untouched stub can be replaced without losing anything.
 */
export function isUntouchedStub(source: string, task?: Task): boolean {
  const language = detectLanguage(source)
  const listTexts = (one: Task) => [...readHistory(one, language), readStub(one, language)].map(normalize)
  if (task !== undefined) return listTexts(task).includes(normalize(source))
  allStubs[language] ??= new Set(allTasks(loadTrack()).flatMap(listTexts))
  return allStubs[language].has(normalize(source))
}

/** Whether `source` is an untouched stub that differs from the current one. */
export function isOutdatedStub(source: string, task: Task): boolean {
  const isCurrent = normalize(source) === normalize(readStub(task, detectLanguage(source)))
  return !isCurrent && isUntouchedStub(source, task)
}

/** Every version of the task's stub, oldest first. */
export function listStubVersions(task: Task, language: Language): string[] {
  return [...new Set([...readHistory(task, language), readStub(task, language)])]
}

const historyFiles: Record<Language, string> = { ts: 'stub-history.json', go: 'go/stub-history.json' }
const histories: { [language in Language]?: Record<string, string[]> } = {}
const allStubs: { [language in Language]?: Set<string> } = {}

/** The versions that `npm run stubs` has recorded, oldest first. */
export function readHistory({ number }: Task, language: Language): string[] {
  histories[language] ??= JSON.parse(readExerciseFile(historyFiles[language]))
  return histories[language]?.[number] ?? []
}

/** Only has to be right about stubs. */
function detectLanguage(source: string): Language {
  return /^package main\b/m.test(source) ? 'go' : 'ts'
}

/** Go's formatters also disagree on the order of imports. */
function normalize(source: string): string {
  const sortWords = (text: string) => text.split(/\s+/).sort().join(' ')
  return stripFormatting(source.replace(/(?<=^import \()[^()]*/m, sortWords))
}

/**
 * Removes what formatters disagree on: whitespace, semicolons, the kind of quotes, trailing commas, and parentheses around
 * an arrow function's only parameter. It only has to handle our stubs, and loading a parser would slow down `list`.
 */
export function stripFormatting(source: string): string {
  return source
    .replace(/[\s;]+/g, '')
    .replaceAll('"', "'")
    .replace(/,(?=[)\]}]|$)/g, '')
    .replace(/\((\w+)\)=>/g, '$1=>')
}
