import { CommanderError, InvalidArgumentError, Option, Command as Program } from 'commander'
import type { CliCommand, CommandGroup, Invocation, UsageExample } from './command.ts'
import { commandGroups } from './command-groups.ts'
import { commands } from './commands.ts'
import type { CliContext } from './context.ts'
import { type CliOptions, type OptionName, type OptionSpec, optionSpecs } from './options.ts'

/** Does what the arguments ask for; resolves to the exit code, which is 2 when they ask for nothing that there is. */
export async function runCommandLine(argv: string[], version: string, context: CliContext): Promise<number> {
  // What the scripts of `workbench completion` ask whenever somebody presses Tab.
  if (argv[0] === 'complete' && argv[1] === '--') {
    const { listCompletions } = await import('./completion/candidates.ts')
    context.print(...listCompletions(argv.slice(2), context.cwd))
    return 0
  }
  let exitCode = 0
  const program = new Program('workbench')
    .description(description)
    .version(version, '-V, --version', 'print the version')
    .option('--no-color', 'use no colour')
    .addHelpText('after', afterwards)
    .configureOutput({
      writeOut: (text) => context.print(text.replace(/\n$/, '')),
      writeErr: (text) => context.writeStderr(text),
      getOutHelpWidth: () => context.style.width,
      getErrHelpWidth: () => context.style.width,
    })
    .exitOverride()
  helpFor(program, 'workbench', overview, context)
  const shelf: Shelf = {
    ...{ parent: program, path: 'workbench', context },
    async perform(command, call) {
      if (command.runsPrograms) (await import('./open-sandbox.ts')).prewarmSandbox(context)
      const { run } = await command.load()
      exitCode = await run({ ...call, context })
    },
  }
  const meant = commands.find(({ name }) => name === argv[0])
  if (meant === undefined) {
    for (const command of commands) add(command, shelf)
    for (const group of commandGroups) addGroup(group, shelf)
  }
  // Setting up the others takes longer than looking for the one that is meant.
  else add(meant, shelf)
  try {
    await program.parseAsync(argv, { from: 'user' })
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error
    // Commander has said what is to be said: that something is wrong, or the help or version asked for.
    exitCode = error.exitCode === 0 ? 0 : 2
  }
  return exitCode
}

/** Where a command is put: below which other, known by which words, and how it is done. */
type Shelf = {
  parent: Program
  path: string
  context: CliContext
  perform(command: CliCommand, call: Omit<Invocation, 'context'>): Promise<void>
}

function addGroup({ name, summary, examples, hidden, commands }: CommandGroup, shelf: Shelf): void {
  const group = shelf.parent.command(name, { hidden: hidden === true }).description(summary)
  const path = `${shelf.path} ${name}`
  helpFor(group, path, examples, shelf.context)
  for (const command of commands) add(command, { ...shelf, parent: group, path })
}

function add(command: CliCommand, { parent, path, context, perform }: Shelf): void {
  const { name, arguments: operands, summary, description, examples, options } = command
  const program = parent
    .command(operands === undefined ? name : `${name} ${operands}`)
    .summary(summary)
    .description(description)
    .action(() => perform(command, { args: program.args, options: program.opts<CliOptions>() }))
  helpFor(program, `${path} ${name}`, examples, context)
  for (const option of options) program.addOption(optionOf(option))
}

/** Its examples above its help, and the way to its help behind its errors. */
function helpFor(program: Program, path: string, examples: UsageExample[], { notify }: CliContext): void {
  program
    .helpOption('-h, --help', 'show this')
    .addHelpText('before', examplesText(examples))
    .configureOutput({ outputError: (text) => notify(sentence(text, path, program.opts<CliOptions>())) })
}

function optionOf(name: OptionName): Option {
  const { flags, help, integer, probability, choices, conflicts = [] } = optionSpecs[name]
  const option = new Option(flags, help).conflicts(conflicts)
  // Commander would call it by its flag, and flags that take one word here may take several there.
  option.attributeName = () => name
  if (choices !== undefined) return option.choices(choices)
  if (probability) return option.argParser(chanceOf)
  return integer === undefined ? option : option.argParser((text) => wholeNumber(text, integer))
}

function wholeNumber(
  text: string,
  { min, max, keyword }: NonNullable<OptionSpec['integer']>,
): number | string {
  if (text === keyword) return text
  const number = Number(text)
  if (!/^\d+$/.test(text) || number < min || number > max) {
    throw new InvalidArgumentError(notWhole(min, max, keyword))
  }
  return number
}

function chanceOf(text: string): number {
  const number = Number(text)
  if (!/^\d*\.?\d+(e-?\d+)?$/i.test(text) || !(number >= 0 && number <= 1)) {
    throw new InvalidArgumentError(notChance)
  }
  return number
}

function examplesText(examples: UsageExample[]): string {
  const widest = Math.max(...examples.map(({ command }) => command.length))
  const lines = examples.map(({ command, description }) => `  ${command.padEnd(widest)}  ${description}`)
  return `${['Examples:', ...lines].join('\n')}\n`
}

/** Commander's words, as the sentence that they nearly are. */
function sentence(text: string, path: string, { bin }: CliOptions): string {
  const [, said = text, suggestion] = /^error: (.*?)(?:\n\((.*)\))?$/s.exec(text.trim()) ?? []
  const first = said.charAt(0).toUpperCase() + said.slice(1)
  const help =
    bin && said.startsWith('unknown option') ? `If it's for your program, put -- before it; else see` : 'See'
  return `${first.endsWith('.') ? first : `${first}.`} ${suggestion ?? `${help} ${path} --help.`}`
}

const description = 'Learn gossip, broadcast and CRDTs by writing them.'

const overview: UsageExample[] = [
  { command: 'npx workbench start', description: 'open the track and choose a task' },
  { command: 'npx workbench grade 1.1', description: 'grade your program for task 1.1' },
]

const afterwards = `
A task goes by number (1.1), by name (basic-broadcast) or by a path to its file.
Exit codes: 0 passed, 1 your program fails, 2 misused, 3 the workbench failed,
130 interrupted.
Where there is no terminal, COLUMNS says how wide a line may be.`

const notWhole = (from: number, to: number, or?: string) =>
  `It must be a whole number from ${from} to ${to}${or === undefined ? '' : `, or ${or}`}.`
const notChance = 'It must be a number from 0 to 1.'
