import { Command, CommanderError, InvalidArgumentError, Option, type OptionValues } from 'commander'
import { BinOptionError } from '../common/bin-option.ts'
import { UnknownNameError, UserError } from '../common/user-error.ts'
import { defaultLauncher, localizeCommands } from '../course/launcher.ts'
import { commands, devCommands, helpGroups } from './commands.ts'
import { attachBinArguments, formatCorrectedCommand } from './options/bin-arguments.ts'
import { findCommand, listAliases } from './options/command-names.ts'
import type { CliCommand, OptionSpec, RunnableCommand } from './options/definition.ts'
import { describeRange, readNumber } from './options/numbers.ts'
import { expandSubject, formatArguments } from './options/subject.ts'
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
  // Commander's `help` ends with process.exitCode, which the launcher sets to a failure until the command is done.
  if (argv[0] === 'help' && (argv.length === 1 || findCommand(commands, argv[1])))
    return runCommandLine([...argv.slice(1, 2), '--help'], version, context)
  return parseAndRun(argv, version, context)
}

async function parseAndRun(argv: string[], version: string, context: CliContext): Promise<number> {
  const requested = findCommand(
    commands,
    argv.find((word) => word !== '--no-color'),
  )
  const words = attachBinArguments(requested ? expandSubject(requested, argv) : argv)
  let rejection: Rejection | undefined
  const onRejection = (latest: Rejection) => {
    rejection = latest
  }
  let exitCode = 0
  const program = createProgram(version, context)
  configureHelp(program, firstCommands, onRejection)

  function register(parent: Command, definition: RunnableCommand): void {
    const command = parent
      .command(definition.name)
      .aliases(listAliases(definition))
      .usage(`[options] ${formatArguments(definition)}`.trim())
      .summary(definition.summary)
      .description(localizeCommands(definition.description))
    if (definition.arguments) command.arguments(definition.arguments)
    const readOptions = addOptions(command, definition.options)
    const correctCommand = (binWords?: string[]) =>
      definition.options.bin &&
      formatCorrectedCommand(words, [...command.options, ...program.options], binWords)
    configureHelp(command, definition.examples, onRejection, correctCommand)
    command.action(async () => {
      const options = readOptions()
      rejectEmptyArguments(command.args, options, definition)
      if (definition.runsPrograms) (await import('./programs/open-sandbox.ts')).prewarmSandbox(context)
      const args =
        definition.defaultTask && command.args.length === 0
          ? (await import('./options/default-task.ts')).supplyDefaultTask(definition, options, argv, context)
          : command.args
      const { run } = await definition.load()
      exitCode = await run({ args, options, context }).catch((error) => {
        const corrected = error instanceof BinOptionError && correctCommand(error.correctedWords)
        throw corrected ? new UserError(error.code, `${error.message}\n  ${corrected}`) : error
      })
    })
  }

  // Registering only the requested command speeds up startup.
  if (requested) register(program, requested)
  else {
    for (const [heading, definitions] of Object.entries(helpGroups)) {
      program.commandsGroup(`${heading}:`)
      for (const definition of definitions) register(program, definition)
    }
    program.helpCommand('help [command]', 'show help for a command')
    const dev = program.command('dev', { hidden: true }).description('Tools for task authors.')
    configureHelp(dev, { 'dev check': 'verify the tasks and their graders' }, onRejection)
    for (const definition of devCommands) register(dev, definition)
  }
  try {
    await program.parseAsync(words, { from: 'user' })
  } catch (error) {
    return handleUsageError(error, rejection, argv, context)
  }
  return exitCode
}

function createProgram(version: string, context: CliContext): Command {
  return new Command('workbench')
    .description('Learn gossip, broadcast and CRDTs by writing them.')
    .version(version, '-V, --version', 'print the version')
    .option('--no-color', 'disable color')
    .addHelpText('after', helpFooter)
    .configureOutput({
      writeOut: (text) => context.print(text.replace(/\n$/, '')),
      writeErr: (text) => context.writeStderr(text),
      getOutHelpWidth: () => context.style.width,
      getErrHelpWidth: () => context.style.width,
    })
    .configureHelp({
      commandUsage: (command) => localizeCommands(`${getFullName(command)} ${command.usage()}`),
      subcommandTerm: (command) => `${command.name()} ${command.usage().replace(/^\[options\] ?/, '')}`,
    })
    .exitOverride()
}

/** Prints Commander's error and returns the exit code. Rethrows any other error, adding a guess if a name was unknown. */
async function handleUsageError(
  error: unknown,
  rejection: Rejection | undefined,
  argv: string[],
  context: CliContext,
): Promise<number> {
  const guess = async (unknown?: UnknownNameError) =>
    (await import('./guessing/guess-command.ts')).guessCommand(commands, argv, context.cwd, unknown)
  if (error instanceof UnknownNameError) {
    const guessed = await guess(error)
    throw guessed ? new UserError(error.code, `${error.message} Try: ${guessed}`) : error
  }
  if (!(error instanceof CommanderError)) throw error
  // Commander has printed the help or the version.
  if (error.exitCode === 0) return 0
  // Here the words are right, and only the user knows which value or option was meant.
  const isUnderstood = /optionMissingArgument|conflictingOption/.test(error.code)
  const guessed = isUnderstood ? undefined : await guess()
  if (rejection) context.notify(formatUsageError(rejection, guessed))
  else if (guessed) context.notify(`\nTry: ${guessed}`)
  return 2
}

/** An empty string usually comes from an unset shell variable, and as a path it would mean the current folder. */
function rejectEmptyArguments(args: string[], options: OptionValues, definition: CliCommand): void {
  const emptyOption = Object.entries(definition.options).find(([name, spec]) => {
    if (name === 'nemesis' || spec.ignoredBecause) return false
    return name === 'bin' ? options.bin?.[0] === '' : [options[name]].flat().includes('')
  })
  // With --bin, the remaining arguments belong to the learner's program.
  if (emptyOption === undefined && (options.bin !== undefined || !args.includes(''))) return
  const subject = emptyOption ? `The value of ${emptyOption[1].flags}` : 'An argument'
  throw new UserError('empty-argument', `${subject} is an empty string. Check for an unset shell variable.`)
}

/** A usage error from Commander. `correctedCommand` passes the rejected words to the --bin program instead. */
type Rejection = { text: string; command: Command; correctedCommand: string | undefined }

function configureHelp(
  command: Command,
  examples: CliCommand['examples'],
  onRejection: (rejection: Rejection) => void,
  correctCommand?: () => string | undefined,
): void {
  command
    .helpOption('-h, --help', 'show this help')
    .addHelpText('before', formatExamples(examples))
    .configureOutput({
      outputError: (text) => onRejection({ text, command, correctedCommand: correctCommand?.() }),
    })
}

/**
 * Returns a function that reads the options that the user gave. Commander names each value after its flag, but a
 * command may choose another key, such as `tasks` for --task.
 */
function addOptions(command: Command, specs: CliCommand['options']): () => OptionValues {
  const entries = Object.entries(specs).map(([key, spec]) => {
    const option = createOption(spec)
    return { key, spec, option, name: option.attributeName() }
  })
  for (const { spec, option } of entries) {
    const conflicting = entries.filter(({ key }) => spec.conflicts?.includes(key))
    command.addOption(option.conflicts(conflicting.map(({ name }) => name)))
  }
  return () =>
    Object.fromEntries(
      entries
        .filter(({ name }) => command.getOptionValueSource(name) === 'cli')
        // Commander stores false for a flag such as --no-ssh.
        .map(({ key, option, name }) => [key, option.negate || command.getOptionValue(name)]),
    )
}

function createOption(spec: OptionSpec): Option {
  const { flags, help, integer, choices, unsupported, repeatable } = spec
  const option = new Option(flags, help).hideHelp(help === undefined)
  if (choices !== undefined) {
    const { parseArg: parseChoice } = option.choices(choices)
    return option.argParser((text) => {
      if (unsupported?.values.includes(text)) throw new UserError('unsupported', unsupported.describe(text))
      return parseChoice?.(text, text)
    })
  }
  if (repeatable) return option.argParser((text, previous: string[] = []) => [...previous, text])
  const range = describeRange(spec)
  if (range === undefined) return option
  return option.argParser((text) => {
    const value = text === integer?.keyword ? text : readNumber(text, spec)
    if (value === undefined) throw new InvalidArgumentError(`Expected ${range}.`)
    return value
  })
}

function formatExamples(examples: CliCommand['examples']): string {
  const width = Math.max(...Object.keys(examples).map((args) => args.length))
  const lines = Object.entries(examples).map(
    ([args, text]) => `  npx workbench ${args.padEnd(width)}  ${text}\n`,
  )
  return `Examples:\n${localizeCommands(lines.join(''))}`
}

/** Puts Commander's error on one line, followed by our guess, its own suggestion or a pointer to the help. */
function formatUsageError(
  { text, command, correctedCommand }: Rejection,
  guessed: string | undefined,
): string {
  const [, message = text, suggestion] = /^error: (.*?)\.?(?:\n\((.*)\))?$/s.exec(text.trim()) ?? []
  const advice = guessed ? `Try: ${guessed}` : (suggestion ?? `See ${getFullName(command)} --help.`)
  const mayBeForProgram =
    correctedCommand !== undefined && /^(unknown option|too many arguments)/.test(message)
  const tip = mayBeForProgram ? `\nIf that was meant for your program, run:\n  ${correctedCommand}` : ''
  return `${message.charAt(0).toUpperCase()}${message.slice(1)}. ${advice}${tip}`
}

function getFullName(command: Command): string {
  return command.parent ? `${getFullName(command.parent)} ${command.name()}` : defaultLauncher
}

const firstCommands = {
  start: 'open the course and choose a task',
  grade: 'grade your program for the current task',
  hint: 'show the next hint',
  table: 'watch a live propagation table',
  'fanout 100': 'calculate the minimum fanout for 100 nodes',
  interview: 'practice interview questions',
  'lww-demo': 'watch last-writer-wins lose data',
}

const helpFooter = `
Specify a task by number (1.1), name (basic-broadcast) or file path. The
default is the current task: the last one that you worked on.
Exit codes: 0 passed, 1 your program failed, 2 usage error, 3 workbench error,
130 interrupted.
Without a terminal, COLUMNS sets the line width.`
