import { Command, CommanderError, type OptionValues } from 'commander'
import { UserError } from '../common/user-error.ts'
import { defaultLauncher, localizeCommands } from '../course/launcher.ts'
import { commands, devCommands } from './commands.ts'
import { formatExamples, formatOverview } from './help.ts'
import { addOptions } from './options/add-options.ts'
import { findCommand, listAliases } from './options/command-names.ts'
import type { CliCommand, Invocation, RunnableCommand } from './options/definition.ts'
import type { CliContext } from './process/context.ts'

/** Parses the arguments, runs the command and resolves to its exit code. */
export async function runCommandLine(argv: string[], version: string, context: CliContext): Promise<number> {
  // The shell completion scripts call this on every Tab press.
  if (argv[0] === 'complete' && argv[1] === '--') {
    const { listCompletions } = await import('./commands/completion/candidates.ts')
    context.print(...(await listCompletions(commands, argv.slice(2), context.cwd)))
    return 0
  }
  // A pasted command may still start with the path to Maelstrom.
  if (/(^|[\\/])maelstrom$/.test(argv[0] ?? '') && argv[1] === 'test')
    return runCommandLine(argv.slice(1), version, context)

  let exitCode = 0
  function register(parent: Command, definition: RunnableCommand): void {
    const command = addCommand(parent, definition)
    const readOptions = addOptions(command, definition.options)
    command.action(async () => {
      const invocation = { args: command.args, options: readOptions(), context }
      exitCode = await invoke(definition, collectBinWords(invocation, argv))
    })
  }

  const program = createProgram(version, context)
  const name = argv.find((word) => word !== '--no-color')
  const requested = findCommand(commands, name)
  // Registering only the requested command speeds up startup.
  if (requested) register(program, requested)
  else {
    for (const definition of commands) register(program, definition)
    const dev = addCommand(program, devGroup)
    for (const definition of devCommands) register(dev, definition)
    addHelpCommand(program)
    // Commander looks for --help before it rejects an unknown command, so `tabel --help` would succeed.
    program.passThroughOptions(!program.commands.some((command) => command.name() === name))
  }
  try {
    if (!requested) await rejectWordBeforeCommand(program, argv)
    await program.parseAsync(requested?.options.file ? await insertFileFlag(argv, context.cwd) : argv, {
      from: 'user',
    })
    return exitCode
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error
    // Commander has printed the help, the version or a usage error.
    return error.exitCode === 0 ? 0 : 2
  }
}

/** In `compute fanout`, the second word is the command. Commander would suggest `compare`, which resembles the first. */
async function rejectWordBeforeCommand(program: Command, argv: string[]): Promise<void> {
  const [first = '', second] = argv.filter((word) => word !== '--no-color')
  const named = findCommand(commands, second)
  if (first.startsWith('-') || !named || named.isNeverSuggested) return
  const { editDistance } = await import('../course/track/closest-matches.ts')
  const isCommandOrTypo = program.commands.some((command) => editDistance(command.name(), first) <= 1)
  if (!isCommandOrTypo) program.error(`error: unknown command '${first}'\n(Did you mean ${named.name}?)`)
}

/** `grade 4.1 mine.js` is short for `grade 4.1 --file mine.js`. In `grade a.ts b.ts`, each file names its own task. */
async function insertFileFlag(argv: string[], cwd: string): Promise<string[]> {
  const taskIndex = argv.findIndex((word) => word !== '--no-color') + 1
  const [task = '', file = ''] = argv.slice(taskIndex)
  const isSourceFile = (word: string) => /^[^-].*\.([cm]?[jt]s|go)$/i.test(word)
  const hasFlag = argv.some((word) => word.startsWith('--file'))
  if (hasFlag || task.startsWith('-') || isSourceFile(task) || file === '') return argv
  const { isProgramFolder } = await import('./options/task-argument.ts')
  const isProgram = isSourceFile(file) || isProgramFolder(task, file, cwd)
  return isProgram ? argv.toSpliced(taskIndex + 1, 0, '--file') : argv
}

function createProgram(version: string, context: CliContext): Command {
  const program = new Command('workbench')
    .version(version)
    .option('--no-color', 'disable color')
    .helpOption('-h, --help', 'show this help')
    .showHelpAfterError(localizeCommands(`See ${defaultLauncher} --help.`))
    .configureOutput({
      writeOut: (text) => context.print(text.replace(/\n$/, '')),
      writeErr: (text) => context.writeStderr(text),
      getOutHelpWidth: () => context.style.width,
      getErrHelpWidth: () => context.style.width,
    })
    .exitOverride()
  return program.configureHelp({
    formatHelp: (_, help) => formatOverview(commands, (text) => help.boxWrap(text, context.style.width)),
  })
}

function addCommand(parent: Command, definition: CliCommand): Command {
  const command = parent
    .command(definition.name, { hidden: definition.isNeverSuggested === true })
    .aliases(listAliases(definition))
    .summary(definition.summary)
    .description(localizeCommands(definition.description))
    .addHelpText('before', formatExamples(definition.examples))
  if (definition.arguments) command.arguments(definition.arguments)
  const fullName = localizeCommands(getFullName(command))
  const advice = `See ${fullName} --help.`
  command.on('option:bin', () => command.showHelpAfterError(`${binFlagsTip}\n${advice}`))
  return command.showHelpAfterError(advice).configureHelp({
    commandUsage: () => `${fullName} ${command.usage()}`,
    subcommandTerm: (subcommand) => `${subcommand.name()} ${subcommand.usage()}`,
  })
}

/** Commander's own `help` ends with process.exitCode, which the launcher sets to a failure until the command is done. */
function addHelpCommand(program: Command): void {
  program.command('help [command...]').action(([name]: string[]) => {
    if (name === undefined) return program.outputHelp()
    const command = program.commands.find((other) => [other.name(), ...other.aliases()].includes(name))
    if (command) return command.outputHelp()
    program.error(`error: unknown command '${name}'`)
  })
}

/** Commander counts the words after `--` as arguments. With --bin, they belong to the learner's program. */
function collectBinWords(invocation: Invocation<OptionValues>, argv: string[]): Invocation<OptionValues> {
  const { args, options, context } = invocation
  if (options.bin === undefined) return invocation
  const trailing = argv.includes('--') ? argv.slice(argv.indexOf('--') + 1) : []
  // In `--bin -- node --flag`, the option has no value of its own.
  const bin = options.bin === true ? trailing : [...options.bin, ...trailing]
  if (bin.length === 0) throw new UserError('no-program', '--bin needs a program, as in --bin ./node.')
  return { args: args.slice(0, args.length - trailing.length), options: { ...options, bin }, context }
}

async function invoke(definition: RunnableCommand, invocation: Invocation<OptionValues>): Promise<number> {
  rejectEmptyArguments(invocation, definition)
  if (definition.runsPrograms) (await import('./programs/open-sandbox.ts')).prewarmSandbox(invocation.context)
  const mayNeedTask = definition.defaultTask || /^\[(task|run)\]/.test(definition.arguments ?? '')
  const args = mayNeedTask
    ? (await import('./options/task-argument.ts')).supplyTask(definition, invocation)
    : invocation.args
  const { run } = await definition.load()
  return run({ ...invocation, args })
}

/** An empty string usually comes from an unset shell variable, and as a path it would mean the current folder. */
function rejectEmptyArguments({ args, options }: Invocation<OptionValues>, definition: CliCommand): void {
  const emptyOption = Object.entries(definition.options).find(([name, spec]) => {
    if (name === 'nemesis' || spec.ignoredBecause) return false
    return name === 'bin' ? options.bin?.[0] === '' : [options[name]].flat().includes('')
  })
  // With --bin, the remaining arguments belong to the learner's program.
  if (emptyOption === undefined && (options.bin !== undefined || !args.includes(''))) return
  const subject = emptyOption ? `The value of ${emptyOption[1].flags}` : 'An argument'
  throw new UserError('empty-argument', `${subject} is an empty string. Check for an unset shell variable.`)
}

function getFullName(command: Command): string {
  return command.parent ? `${getFullName(command.parent)} ${command.name()}` : defaultLauncher
}

const binFlagsTip = "Your program's own flags go after --, as in --bin python3 -- -u node.py."

const devGroup: CliCommand = {
  name: 'dev',
  summary: 'tools for task authors',
  description: 'Tools for task authors.',
  examples: { 'dev check': 'verify the tasks and their graders' },
  options: {},
  isNeverSuggested: true,
}
