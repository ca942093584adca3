// Reads the Commander syntax in a command's definition.

import type { CliCommand, OptionSpec } from './definition.ts'

/** "-w, --workload <name>" has -w and --workload. */
export function listFlagNames(flags: string): string[] {
  return flags.split(/[ ,]+/).filter((word) => word.startsWith('-'))
}

export function findOption({ options }: CliCommand, flag = ''): OptionSpec | undefined {
  return Object.values(options).find(({ flags }) => listFlagNames(flags).includes(flag))
}

/** The first placeholder, such as "task" in "[task...]". Empty if there is none. */
export function getPlaceholder(syntax = ''): string {
  return /[<[]([^.>\]]+)/.exec(syntax)?.[1] ?? ''
}
