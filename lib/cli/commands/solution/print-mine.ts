import { getLanguage, languageNames, languages } from '../../../common/language.ts'
import { UserError } from '../../../common/user-error.ts'
import type { Task } from '../../../course/track/task.ts'
import { findProgramFile, hasBothLanguages } from '../../../course/workspace/current-program.ts'
import { requireWorkspace } from '../../../course/workspace/learner.ts'
import { highlightCode } from '../../../render/format/highlight.ts'
import { loadPassedProgram } from '../../../submission/passed-programs.ts'
import type { SourceFile } from '../../../submission/program-snapshot.ts'
import { readSavedPass } from '../../../submission/upgrade-passes.ts'
import type { CliContext } from '../../process/context.ts'

/** Prints one file of the learner's last passing program: the one at `path`, or else the main file. */
export function printMine(task: Task, path: string | undefined, context: CliContext): void {
  const { number } = task
  const workspace = requireWorkspace(context)
  const current = getLanguage(findProgramFile(workspace, task))
  let files: SourceFile[] = []
  for (const language of new Set([current, ...languages])) {
    if (files.length === 0) files = loadPassedProgram(workspace, number, language)
    if (files.length === 0 && language === 'ts') files = readSavedPass(workspace, number)
  }
  if (files.length === 0)
    throw new UserError(
      'no-passed-program',
      `No passing program is kept for ${number}. The workbench keeps the next one that passes \`npx workbench grade ${number}\`.`,
    )
  const paths = files.map((file) => file.path)
  const chosen = path === undefined ? files[0] : files.find((file) => file.path === path)
  if (chosen === undefined)
    throw new UserError(
      'unknown-file',
      `Your program for ${number} has no file "${path}". Choose from: ${paths.join(', ')}.`,
    )
  if (hasBothLanguages(workspace))
    context.notify(
      `From your last ${languageNames[getLanguage(paths[0] ?? '')]} program that passed ${number}: ${chosen.path}`,
    )
  const text = chosen.text.replace(/\n$/, '')
  // A file or a pipe gets the text as it is, with its tabs and line ends.
  if (context.height === Infinity) context.printRaw(text)
  else context.print(highlightCode(text.replace(/\r$/gm, ''), getLanguage(chosen.path), context.style.paint))
  const [, ...others] = paths
  if (path === undefined && others.length > 0)
    context.notify(
      [
        '',
        `That's ${chosen.path}. The program's other files:`,
        ...others.map((other) => `  ${other}`),
        `Print one: npx workbench solution ${number} <file> --mine`,
      ].join('\n'),
    )
}
