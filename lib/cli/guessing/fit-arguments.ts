import type { UnknownNameError } from '../../common/user-error.ts'
import { findTask, findTaskByName } from '../../course/track/find.ts'
import { loadTrack } from '../../course/track/load.ts'
import { isVague, scoreText, scoreWord, splitWords } from '../../course/vocabulary.ts'
import { findCurrentTask } from '../../course/workspace/current-task.ts'
import { locateWorkspace } from '../../course/workspace/find.ts'
import { optionsThatNeedTask } from '../options/default-task.ts'
import type { CliCommand, OptionSpec } from '../options/definition.ts'
import { readNumber } from '../options/numbers.ts'
import { findOption, getPlaceholder, listFlagNames } from '../options/syntax.ts'

export function scoreCommand(word: string, { name, aliases = [] }: CliCommand): number {
  return scoreWord(word, [name, ...aliases].join(' '))
}

export function takesTask(command: CliCommand): boolean {
  return command.subject === 'task' || getPlaceholder(command.arguments) === 'task'
}

type OptionWords = Map<OptionSpec, string[]>

/** Puts each word where the command accepts it, and drops the rest. Returns undefined if an argument is still missing. */
export function fitArguments(
  command: CliCommand,
  words: string[],
  cwd: string,
  unknown: UnknownNameError | undefined,
): string[] | undefined {
  const { options, others } = extractOptions(command, words)
  const placeholder = getPlaceholder(command.arguments)
  const takesName = command.arguments?.split(' ').some((syntax) => getPlaceholder(syntax) !== 'task')
  const tasks: string[] = []
  let names: string[] = []
  for (const word of others) {
    const hasRoomForTask = takesTask(command) && (tasks.length === 0 || command.arguments === '[task...]')
    const task = hasRoomForTask && guessTask(command, word, cwd)
    const option = !isPadding(command, word) && findOptionForValue(command, word, options)
    const fitsPlaceholder = placeholder !== 'number' || /^\d+$/.test(word)
    if (task) tasks.push(task)
    else if (option) options.set(option, [word])
    else if (takesName && !isPadding(command, word) && fitsPlaceholder) names.push(word)
  }
  // An unknown task says nothing about the other names.
  const isAboutTask = unknown?.code === 'unknown-task' && tasks.length > 0
  if (unknown && names.length > 0 && !isAboutTask)
    names = unknown.closest === undefined ? [] : [unknown.closest]
  if (!command.arguments?.includes('...')) names = names.slice(0, 1)
  const flags = [...options].flatMap(([option, values]) => [getLongFlag(option), ...values])
  const isRequired = command.arguments?.startsWith('<')
  const needsTask = isRequired || optionsThatNeedTask.some((key) => flags.includes(`--${key}`))
  if (placeholder === 'task' && tasks.length === 0 && needsTask)
    tasks.push(findCurrentTask(loadTrack(), locateWorkspace(cwd)).number)
  const args = [...tasks, ...names]
  return isRequired && args.length === 0 ? undefined : [...args, ...flags]
}

function extractOptions(command: CliCommand, words: string[]) {
  const options: OptionWords = new Map()
  const others: string[] = []
  const rest = [...words]
  const hasValue = () => rest[0] !== undefined && !isFlag(rest[0])
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const option = guessOption(command, word, rest[0])
    // The task follows, and is found like any other.
    if (takesTask(command) && isFlag(word) && scoreText(word, 'task') > 0) continue
    if (option === undefined) {
      if (!isFlag(word)) others.push(word)
      // An unknown option's number would be taken for something else.
      else if (!isPadding(command, word) && /^(\d+%?|0\.\d+)$/.test(rest[0] ?? '')) rest.shift()
    } else if (getPlaceholder(option.flags) === '') options.set(option, [])
    // In `100 nodes`, the value comes first.
    else if (!isFlag(word) && readNumber(others.at(-1) ?? '', option) !== undefined)
      options.set(option, others.splice(-1))
    else if (hasValue() || option.flags.includes('[')) {
      const values = hasValue() ? rest.splice(0, 1) : []
      while (option.flags.includes('...') && hasValue()) values.push(...rest.splice(0, 1))
      options.set(
        option,
        values.map((value) => guessValue(option, value)),
      )
    }
  }
  return { options, others }
}

function guessOption(command: CliCommand, word: string, next = ''): OptionSpec | undefined {
  const exact = findOption(command, word)
  // In `min fanout 100`, "fanout" is the command, not its option of the same name.
  if (word === command.name || (!isFlag(word) && isVague(word))) return undefined
  if (!isFlag(word)) return findOption(command, `--${word}`)
  if (exact || isPadding(command, word)) return exact
  const visible = Object.values(command.options).filter(({ help }) => help !== undefined)
  const fitting = visible.filter(
    (option) =>
      !(option.integer ?? option.decimal) || readNumber(guessValue(option, next), option) !== undefined,
  )
  return findBest(fitting, (option) => scoreText(word, getLongFlag(option)))
}

function guessValue(option: OptionSpec, value: string): string {
  const { choices } = option
  if (choices && !choices.includes(value))
    return findBest(choices, (choice) => scoreText(value, choice)) ?? value
  // A probability of 99 is a percentage, and 200ms has a unit that the option already implies.
  const readings = [value, `${value}%`, value.replace(/ms$|,/g, '')]
  return readings.find((text) => readNumber(text, option) !== undefined) ?? value
}

/** Finds the first unused option that accepts a value that was typed without a flag. */
function findOptionForValue(
  { options }: CliCommand,
  word: string,
  used: OptionWords,
): OptionSpec | undefined {
  if (/\.([mc]?[jt]s|go)$/.test(word)) return options.file
  // Any integer would pass for a seed.
  const unused = Object.values(options).filter((option) => !used.has(option) && option !== options.seed)
  return unused.find((option) => option.choices?.includes(word) || readNumber(word, option) !== undefined)
}

function guessTask(command: CliCommand, word: string, cwd: string): string | undefined {
  const track = loadTrack()
  const lookup = findTask(track, word, { cwd })
  // Other words belong to the command's own argument, such as a term or a question's number.
  if (command.subject && command.arguments && /^(\d+|\D+)$/.test(word))
    return command.arguments === '[number]' ? findTaskByName(track, word)?.number : undefined
  if (lookup.kind === 'found') return lookup.task.number
  // Such as 2, 1-3 or ex1.3.
  const [, part, index = '1'] = /^[a-z-]*0?(\d)(?:\D(\d))?$/i.exec(word) ?? []
  if (part !== undefined) return findTaskByName(track, `${part}.${index}`)?.number
  if (isPadding(command, word) || word.includes('.')) return undefined
  const unnumbered = word.replace(/^\d+-/, '')
  return unnumbered === word ? lookup.suggestions[0]?.number : guessTask(command, unnumbered, cwd)
}

/** Whether the text only says which command to run, as all of "view-the-hints" does. */
function isPadding(command: CliCommand, text: string): boolean {
  const words = splitWords(text)
  // A folder may have any name.
  if (words.length === 0 || getPlaceholder(command.arguments) === 'folder') return false
  return words.every((word) => isVague(word) || scoreCommand(word, command) > 0)
}

function findBest<Item>(items: readonly Item[], score: (item: Item) => number): Item | undefined {
  return items.filter((item) => score(item) > 0).sort((a, b) => score(b) - score(a))[0]
}

const isFlag = (word: string) => /^-\D/.test(word)
const getLongFlag = ({ flags }: OptionSpec) => listFlagNames(flags).at(-1) ?? flags
