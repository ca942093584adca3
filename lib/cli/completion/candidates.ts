import { readdirSync } from 'node:fs'
import { type OptionHandler, RootCommand } from '@bomb.sh/tab'
import { allTasks, loadTrack } from '../../course/track/load.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import { statePath } from '../../course/workspace/workspace.ts'
import { parseRunId } from '../../grading/grade/run-id.ts'
import { commands } from '../commands.ts'
import { locateWorkspace } from '../learner.ts'
import { type OptionName, optionSpecs } from '../options.ts'
import { captureConsoleLog } from './capture-console.ts'

/**
 * What may stand in the place of the last of these words, as lines that the scripts of the shells read. The words are
 * those behind "workbench", and the last one is empty where a new one begins.
 */
export function listCompletions(words: string[], cwd: string): string[] {
  if (isFile(words)) return [byShell]
  const root = new RootCommand()
  const current = words.at(-1) ?? ''
  for (const { name, summary, arguments: operands = '', options } of commands) {
    const command = root.command(name, summary)
    for (const option of options) {
      const { flags, help, choices: values = [] } = optionSpecs[option]
      const offer: OptionHandler = (complete) => {
        const offered = /<task/.test(flags) ? tasks(current) : values.map((value) => ({ value, what: '' }))
        for (const { value, what } of offered) complete(value, what)
      }
      // One that has no handler counts as one that takes no value.
      if (flags.includes('<')) command.option(longName(option), help, offer)
      else command.option(longName(option), help)
    }
    const offered = () => [
      ...(/task|run\]/.test(operands) ? tasks(current) : []),
      ...(/run/.test(operands) ? runs(cwd) : []),
    ]
    command.argument(
      operands,
      (complete) => {
        for (const { value, what } of offered()) complete(value, what)
      },
      operands.includes('...'),
    )
  }
  return captureConsoleLog(() => root.parse([...words]))
}

type Candidate = { value: string; what: string }

/** By number; by name for somebody who has begun one. */
function tasks(current: string): Candidate[] {
  return allTasks(loadTrack(findPackageRoot())).map(({ number, slug, title }) => ({
    value: /^[a-z]/.test(current) ? slug : number,
    what: title,
  }))
}

/** Those that gradings kept. */
function runs(cwd: string): Candidate[] {
  const workspace = locateWorkspace(cwd)
  if (workspace === undefined) return []
  try {
    const names = readdirSync(statePath(workspace, 'runs')).map((name) => name.replace(/\.json$/, ''))
    return names.filter(parseRunId).map((value) => ({ value, what: 'a run that failed' }))
  } catch {
    // Nothing has been graded there.
    return []
  }
}

/** Whether a file or a folder is asked for, which shells know best. */
function isFile(words: string[]): boolean {
  const [before = '', current = ''] = words.slice(-2)
  const command = commands.find(({ name }) => name === words[0])
  const option = command?.options.find((name) => `--${longName(name)}` === before)
  const asked = option === undefined ? (command?.arguments ?? '') : optionSpecs[option].flags
  return words.length > 1 && !current.startsWith('-') && /<(program|file|folder|csv|command)/.test(asked)
}

function longName(option: OptionName): string {
  return /^--([\w-]+)/.exec(optionSpecs[option].flags)?.[1] ?? option
}

/** The library's word for "complete a file's name". */
const byShell = ':0'
