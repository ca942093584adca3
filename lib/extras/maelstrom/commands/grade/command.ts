import { gradeCommand } from '../../../../cli/commands/grade/command.ts'
import type { CliCommand, InvocationOf } from '../../../../cli/options/definition.ts'
import { bin, race, real } from '../options.ts'

/** The core's `grade`, plus the options that run real processes. */
export const maelstromGradeCommand = {
  ...gradeCommand,
  examples: {
    ...gradeCommand.examples,
    'grade 1.1 --bin ./node': 'any executable, in real time',
    'grade 1.1 --file main.go --race': 'also check for data races',
  },
  options: {
    ...gradeCommand.options,
    bin: { ...bin, conflicts: ['all', 'file', 'reference', 'watch'] },
    real: { ...real, conflicts: ['all', 'race', 'reference', 'watch'] },
    race: { ...race, conflicts: ['all'] },
  },
} as const satisfies CliCommand

export type MaelstromGradeInvocation = InvocationOf<typeof maelstromGradeCommand>
