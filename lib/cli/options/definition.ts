import type { CliContext } from '../process/context.ts'

export type CliCommand = {
  name: string
  /** Other names that also run it. */
  aliases?: readonly string[]
  /** In Commander's syntax, such as "<task>" or "[task...]". */
  arguments?: string
  /** Keeps Commander from suggesting the command for a typo. A wrong guess must never overwrite a file. */
  isNeverSuggested?: true
  /** The task that the handler receives if the user names none. "unfinished" moves on once the current task passes. */
  defaultTask?: 'current' | 'unfinished'
  /** With any of these options, the command gets no default task. */
  optionsInPlaceOfTask?: readonly string[]
  /** Maps each word that the handler accepts in place of the first argument to its description, for tab completion. */
  subcommands?: Record<string, string>
  /** Shown in the command list. */
  summary: string
  /** Maps the arguments after `npx workbench` to a short description. */
  examples: Record<string, string>
  description: string
  /** In the order that `--help` lists them. The handler receives each value under the same key. */
  options: Record<string, OptionSpec>
  /** Starts the sandbox processes while the command's handler is still loading. */
  runsPrograms?: true
}

export type OptionSpec = {
  /** In Commander's syntax. Tab completion goes by the placeholder, such as <task>, <run>, <file> or <folder>. */
  flags: string
  /** Other spellings of `flags`, which --help omits. */
  aliases?: readonly string[]
  /** An option without help text is hidden. */
  help?: string
  /** Accepts an integer in this range. */
  integer?: { min: number; max: number }
  /** Accepts any number in this range. A range that ends at 1 is a probability, and also accepts a percentage. */
  decimal?: { min: number; max: number }
  choices?: readonly string[]
  /** Values for tab completion, if the handler validates the option itself. */
  suggestions?: readonly string[]
  /** Known but unsupported values, which get a specific error instead of the generic one for a typo. */
  unsupported?: { values: readonly string[]; describe(value: string): string }
  /** Collects the value of every occurrence. */
  repeatable?: true
  /** Why the option is accepted but has no effect. */
  ignoredBecause?: string
  /** The keys of the command's options that can't be combined with this one. */
  conflicts?: readonly string[]
}

export type Invocation<Options = unknown> = { args: string[]; options: Options; context: CliContext }

export type InvocationOf<Command extends CliCommand> = Invocation<{
  [Name in keyof Command['options']]?: OptionValue<Command['options'][Name]>
}>

/** The value that Commander parses for an option. */
type OptionValue<Spec> = Spec extends { integer: object } | { decimal: object }
  ? number
  : Spec extends { repeatable: true }
    ? string[]
    : Spec extends { choices: readonly (infer Choice)[] }
      ? Choice
      : FlagValue<Spec>

type FlagValue<Spec> = Spec extends { flags: `${string}...${string}` }
  ? string[]
  : Spec extends { flags: `${string}<${string}>` }
    ? string
    : Spec extends { flags: `${string}[${string}]` }
      ? string | true
      : true

/** `run` resolves to 0 on success, or 1 if the learner's program fails. It throws a `UserError` for a usage error. */
type HandlerLoader<Command extends CliCommand> = () => Promise<{
  run: (invocation: InvocationOf<Command>) => Promise<number>
}>

export type RunnableCommand = CliCommand & { load: HandlerLoader<CliCommand> }

/** Checks at compile time that the handler reads only the options that the command declares. */
export function withHandler<Command extends CliCommand>(
  command: Command,
  load: HandlerLoader<Command>,
): RunnableCommand {
  return { ...command, load: load as HandlerLoader<CliCommand> }
}
