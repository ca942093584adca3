import { readdirSync } from 'node:fs'
import { resolve } from 'node:path'
import { type OptionHandler, RootCommand } from '@bomb.sh/tab'
import { allTasks, loadTrack } from '../../../course/track/load.ts'
import { locateWorkspace } from '../../../course/workspace/learner.ts'
import { statePath } from '../../../course/workspace/workspace.ts'
import { parseRunId } from '../../../grading/report/run-id.ts'
import type { CliCommand } from '../definition.ts'
import { captureConsoleLog } from './capture-console.ts'

/**
 * Completes the last of `words`, in the line format that the shell scripts read. `words` are the arguments after
 * "workbench". The last one is empty when the cursor starts a new word.
 */
export function listCompletions(commands: CliCommand[], words: string[], cwd: string): string[] {
  const typedCommand = commands.find(({ name }) => name === words[0])
  if (typedCommand && expectsPath(typedCommand, words)) return [completeFilesDirective]
  const root = new RootCommand()
  const current = words.at(-1) ?? ''
  for (const { name, summary, arguments: operands = '', options } of commands) {
    const command = root.command(name, summary)
    for (const { flags, help, choices: values = [] } of Object.values(options)) {
      if (help === undefined) continue
      const handler: OptionHandler = (complete) => {
        const candidates = /<task/.test(flags)
          ? listTasks(current)
          : values.map((value) => ({ value, description: '' }))
        for (const { value, description } of candidates) complete(value, description)
      }
      // The library treats an option without a handler as a boolean flag.
      if (flags.includes('<')) command.option(longName(flags), help, handler)
      else command.option(longName(flags), help)
    }
    const listCandidates = () => [
      ...(/task|run\]/.test(operands) ? listTasks(current) : []),
      ...(/run/.test(operands) ? [...listSavedRuns(cwd), ...listPlanFiles(current, cwd)] : []),
    ]
    command.argument(
      operands,
      (complete) => {
        for (const { value, description } of listCandidates()) complete(value, description)
      },
      operands.includes('...'),
    )
  }
  const lines = captureConsoleLog(() => root.parse([...words]))
  // A word that matches no run may be the start of a path to a plan file.
  const takesRun = /run/.test(typedCommand?.arguments ?? '')
  const hasCandidates = lines.some((line) => !line.startsWith(':'))
  return takesRun && !hasCandidates && !current.startsWith('-') ? [completeFilesDirective] : lines
}

type Candidate = { value: string; description: string }

/** Offers slugs if the user has typed a letter, and task numbers otherwise. */
function listTasks(current: string): Candidate[] {
  return allTasks(loadTrack()).map(({ number, slug, title }) => ({
    value: /^[a-z]/.test(current) ? slug : number,
    description: title,
  }))
}

function listSavedRuns(cwd: string): Candidate[] {
  const workspace = locateWorkspace(cwd)
  if (workspace === undefined) return []
  try {
    const names = readdirSync(statePath(workspace, 'runs')).map((name) => name.replace(/\.json$/, ''))
    return names.filter(parseRunId).map((value) => ({ value, description: 'saved run' }))
  } catch {
    // The folder doesn't exist until a task is graded.
    return []
  }
}

/** Searches the folder that has been typed so far. */
function listPlanFiles(current: string, cwd: string): Candidate[] {
  const folder = current.slice(0, current.lastIndexOf('/') + 1)
  try {
    return readdirSync(resolve(cwd, folder))
      .filter((name) => /^\P{Cc}+\.plan\.json$/u.test(name))
      .map((name) => ({ value: folder + name, description: 'plan file' }))
  } catch {
    return []
  }
}

function expectsPath(command: CliCommand, words: string[]): boolean {
  const [previous = '', current = ''] = words.slice(-2)
  const option = Object.values(command.options).find(({ flags }) => `--${longName(flags)}` === previous)
  const syntax = option?.flags ?? command.arguments ?? ''
  return words.length > 1 && !current.startsWith('-') && /<(program|file|folder|csv|command)/.test(syntax)
}

function longName(flags: string): string {
  return /--([\w-]+)/.exec(flags)?.[1] ?? flags
}

/** Tells the shell to use its own file name completion. */
const completeFilesDirective = ':0'
