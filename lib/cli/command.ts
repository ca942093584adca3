import type { CliContext } from './context.ts'
import type { CliOptions, OptionName } from './options.ts'

/** A command as data: what its help shows, and where its code is. */
export type CliCommand = {
  name: string
  /** Its arguments as the help writes them, such as "<task>" or "[task...]". */
  arguments?: string
  /** Behind its name in the list of commands. */
  summary: string
  /** Shown first in its help. */
  examples: UsageExample[]
  /** Full sentences: what it does, and what it needs. */
  description: string
  options: OptionName[]
  /** Set where it is sure to run programs: the processes for them start while its code is loaded. */
  runsPrograms?: true
  /** Brings in the code, which nothing else may do: a command that is not asked for costs no time. */
  load(): Promise<{ run: CommandHandler }>
}

/** Commands under a common first word; a hidden one is left out of the list of commands. */
export type CommandGroup = {
  name: string
  summary: string
  examples: UsageExample[]
  hidden?: true
  commands: CliCommand[]
}

/** What to type, and what comes of it. */
export type UsageExample = { command: string; description: string }

/** What the person asked for. */
export type Invocation = { args: string[]; options: CliOptions; context: CliContext }

/** Resolves to the exit code: 0 passed or done, 1 the learner's program fails. Everything else is thrown. */
type CommandHandler = (call: Invocation) => Promise<number>
