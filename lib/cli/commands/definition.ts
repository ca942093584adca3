import type { CliContext } from '../process/context.ts'
import { type CliOptions, type OptionName, type OptionSpec, optionSpecs } from './shared-options.ts'

export type CliCommand = {
  name: string
  /** In Commander's syntax, such as "<task>" or "[task...]". */
  arguments?: string
  /** Shown in the command list. */
  summary: string
  examples: UsageExamples
  description: string
  options: OptionName[]
  /** The command's own help text and range for a shared option. */
  optionOverrides?: { [Name in OptionName]?: Pick<OptionSpec, 'help' | 'integer'> }
  /** Starts the sandbox processes while the command's module is still loading. */
  runsPrograms?: true
  /** Imports the handler lazily, to keep startup fast. */
  load(): Promise<{ run: CommandHandler }>
}

export function getOptionSpec(command: CliCommand, name: OptionName): OptionSpec {
  return { ...optionSpecs[name], ...command.optionOverrides?.[name] }
}

/** Maps the arguments after `npx workbench` to a short description. */
export type UsageExamples = Record<string, string>

export type Invocation = { args: string[]; options: CliOptions; context: CliContext }

/** Resolves to 0 on success, or 1 if the learner's program fails. Usage errors are thrown as `UserError`. */
type CommandHandler = (invocation: Invocation) => Promise<number>
