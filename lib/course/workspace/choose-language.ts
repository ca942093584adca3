import which from 'which'
import { UserError } from '../../common/user-error.ts'
import type { Language } from '../track/languages.ts'
import { loadTrack } from '../track/load.ts'
import type { Task } from '../track/task.ts'
import { addStubs } from './create.ts'
import { chooseProgram } from './current-program.ts'
import { taskFilePath, type Workspace } from './workspace.ts'

/** Throws a UserError if this machine can't build programs in `language`. */
export function assertLanguageInstalled(language: Language): void {
  if (language === 'go' && which.sync('go', { nothrow: true }) === null)
    throw new UserError(
      'no-go',
      "`go` isn't on your PATH. Install Go 1.21 or later from https://go.dev/dl.",
      3,
    )
}

/** Switches a task, and every task that isn't started, to its file in `language`. Returns that file. Replaces nothing. */
export function chooseLanguage(workspace: Workspace, task: Task, language: Language, at: string): string {
  assertLanguageInstalled(language)
  addStubs(workspace, loadTrack(), language)
  const file = taskFilePath(workspace, task, language)
  chooseProgram(workspace, task, file, at, language)
  return file
}
