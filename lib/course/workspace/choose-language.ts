import type { Language } from '../../common/language.ts'
import { loadTrack } from '../track/load.ts'
import type { Task } from '../track/task.ts'
import { addStubs } from './create.ts'
import { chooseProgram } from './current-program.ts'
import { assertGoInstalled } from './go-module.ts'
import { taskFilePath, type Workspace } from './workspace.ts'

/** Switches a task, and every task that isn't started, to its file in `language`. Returns that file. Replaces nothing. */
export function chooseLanguage(workspace: Workspace, task: Task, language: Language, at: string): string {
  if (language === 'go') assertGoInstalled()
  addStubs(workspace, loadTrack(), language)
  const file = taskFilePath(workspace, task, language)
  chooseProgram(workspace, task, file, at, language)
  return file
}
