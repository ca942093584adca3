import { readdirSync } from 'node:fs'
import { resolve } from 'node:path'
import { loadConcepts } from '../../../course/study/concepts.ts'
import { allTasks, loadTrack } from '../../../course/track/load.ts'
import { findPackageRoot } from '../../../course/track/root.ts'
import { readDesigns } from '../../../course/track/solutions.ts'
import { ignoreDiskError } from '../../../course/workspace/disk-error.ts'
import { locateWorkspace } from '../../../course/workspace/find.ts'
import { listRunIds } from '../../../course/workspace/runs.ts'
import { loadComparisons } from '../../../demos/compare/load.ts'
import { parseRunId } from '../../../report/run-id.ts'
import { loadKnownMistakes } from '../../../rules/grader/known-mistakes.ts'
import { loadGrader } from '../../../rules/grader/load-grader.ts'
import { findCommand } from '../../options/command-names.ts'
import type { CliCommand, OptionSpec } from '../../options/definition.ts'
import { findOption, getPlaceholder, listFlagNames } from '../../options/syntax.ts'
import { shells } from './scripts.ts'

type Candidate = { value: string; description: string }

/** With `allowsPaths`, the shell completes file names if no candidate matches. */
type Completions = { candidates: Candidate[]; allowsPaths: boolean }

/**
 * Completes the last of `words`, which are the arguments after "workbench". The last one is empty when the cursor starts
 * a new word. Returns the lines that the shell scripts read: "value<Tab>description" for each candidate, then a directive.
 */
export async function listCompletions(
  commands: CliCommand[],
  words: string[],
  cwd: string,
): Promise<string[]> {
  const last = words.at(-1) ?? ''
  const [, flag, current = last] = /^(--[\w-]+)=(.*)$/.exec(last) ?? []
  const before = words.slice(0, -1)
  if (flag !== undefined) before.push(flag)
  const { candidates, allowsPaths } = await findCompletions(commands, before, current, cwd)
  const matches = candidates.filter(({ value }) => value.startsWith(current))
  if (matches.length === 0 && allowsPaths) return [completeFilesDirective]
  return [...matches.map(({ value, description }) => `${value}\t${description}`), noFilesDirective]
}

async function findCompletions(
  commands: CliCommand[],
  before: string[],
  current: string,
  cwd: string,
): Promise<Completions> {
  const [name, ...args] = before
  if (name === undefined || name === 'help')
    return offerOnly(commands.map(({ name, summary }) => ({ value: name, description: summary })))
  const command = findCommand(commands, name)
  if (command === undefined || args.includes('--')) return { candidates: [], allowsPaths: true }
  if (current.startsWith('-')) return offerOnly(listOptions(command))
  const option = findPendingOption(command, args)
  const values = option?.choices ?? option?.suggestions
  if (values) return offerWords(values)
  if (args.at(-1) === '--challenge') return offerWords(await listTaskChallenges(args))
  const task = command.arguments?.includes('[design]') ? findNamedTask(args) : undefined
  if (task)
    return offerOnly(readDesigns(task).map(({ name, summary }) => ({ value: name, description: summary })))
  // Without a letter, the shell should list folders, and it can't mix those with our candidates.
  if (command.subcommands && args.length === 0 && current !== '') {
    const candidates = Object.entries(command.subcommands).map(([value, description]) => ({
      value,
      description,
    }))
    return { candidates, allowsPaths: true }
  }
  if (option) return completePlaceholder(option.flags, current, cwd)
  const syntax = command.arguments ?? ''
  const isTask = syntax === '[task|part]' || (syntax.startsWith('[task|') && /^\d/.test(current))
  return isTask
    ? offerOnly(listTasks(current))
    : completePlaceholder(syntax.replace('task|', ''), current, cwd)
}

function offerOnly(candidates: Candidate[]): Completions {
  return { candidates, allowsPaths: false }
}

function offerWords(words: readonly string[]): Completions {
  return offerOnly(words.map((value) => ({ value, description: '' })))
}

function listOptions({ options }: CliCommand): Candidate[] {
  const visible = Object.values(options).flatMap(({ flags, help }) =>
    help === undefined ? [] : listFlagNames(flags).map((value) => ({ value, description: help })),
  )
  return [...visible, { value: '--help', description: 'show help for this command' }]
}

/** Finds the option that takes the next word as a value. */
function findPendingOption(command: CliCommand, args: string[]): OptionSpec | undefined {
  const flag = args.findLast((word) => word.startsWith('-')) ?? ''
  const option = findOption(command, flag)
  if (option?.flags.includes('...')) return option
  return option?.flags.includes('<') && args.at(-1) === flag ? option : undefined
}

/** `syntax` is from a command's definition, such as "[task...]" or "--file <program>". */
async function completePlaceholder(syntax: string, current: string, cwd: string): Promise<Completions> {
  const placeholder = getPlaceholder(syntax)
  switch (placeholder) {
    case 'task':
      return { candidates: listTasks(current), allowsPaths: true }
    case 'run':
      return {
        candidates: [...listTasks(current), ...listSavedRuns(cwd), ...listPlanFiles(current, cwd)],
        allowsPaths: true,
      }
    case 'shell':
      return offerWords(shells)
    case 'comparison':
      return offerWords((await loadComparisons(findPackageRoot())).map(({ slug }) => slug))
    case 'mistake': {
      const mistakes = await loadKnownMistakes(findPackageRoot(), allTasks(loadTrack()), [])
      return offerOnly(mistakes.map(({ slug, title }) => ({ value: slug, description: title })))
    }
    case 'term':
      // A lookup ignores case and punctuation, so a term can be one shell word.
      return offerWords(
        loadConcepts(findPackageRoot(), loadTrack()).map(({ term }) =>
          term
            .toLowerCase()
            .replace(/[^\p{L}\p{N}]+/gu, '-')
            .replace(/-$/, ''),
        ),
      )
    default:
      return { candidates: [], allowsPaths: /^(program|files?|folder|csv|command)$/.test(placeholder) }
  }
}

/** Offers slugs if the user has typed a letter, and task numbers otherwise. */
function listTasks(current: string): Candidate[] {
  return allTasks(loadTrack()).map(({ number, slug, title }) => ({
    value: /^[a-z]/.test(current) ? slug : number,
    description: title,
  }))
}

const findNamedTask = (args: string[]) =>
  allTasks(loadTrack()).find(({ number, slug }) => args.includes(number) || args.includes(slug))

async function listTaskChallenges(args: string[]): Promise<string[]> {
  const task = findNamedTask(args)
  const grader = task && (await loadGrader(findPackageRoot(), task))
  return grader?.challenges?.map(({ slug }) => slug) ?? []
}

function listSavedRuns(cwd: string): Candidate[] {
  const workspace = locateWorkspace(cwd)
  if (workspace === undefined) return []
  const names = ignoreDiskError(() => listRunIds(workspace)) ?? []
  return names.filter(parseRunId).map((value) => ({ value, description: 'saved run' }))
}

/** Searches the folder that has been typed so far. */
function listPlanFiles(current: string, cwd: string): Candidate[] {
  const folder = current.slice(0, current.lastIndexOf('/') + 1)
  return (ignoreDiskError(() => readdirSync(resolve(cwd, folder))) ?? [])
    .filter((name) => /^\P{Cc}+\.plan\.json$/u.test(name))
    .map((name) => ({ value: folder + name, description: 'plan file' }))
}

/** Tells the shell to use its own file name completion. */
const completeFilesDirective = ':0'
const noFilesDirective = ':4'
