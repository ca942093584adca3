import type { CliCommand, InvocationOf } from '../../../../cli/options/definition.ts'
import { classCommand } from '../class/command.ts'

const { points, seed, jobs, requireIsolation, noRequireIsolation, cpuLimit } = classCommand.options

export const autogradeCommand = {
  name: 'autograde',
  arguments: '<folder>',
  summary: 'grade for Gradescope or Classroom 50',
  examples: {
    'autograde in --for gradescope --task 1.1': 'write results.json',
    'autograde . --for classroom50 --task 1.1': 'write result.json',
  },
  description:
    "Grades one learner's folder with the same file matching, isolation and limits as `class`, " +
    'and writes the result file that a hosted autograder reads. ' +
    'A missing or failing program still gets a result, and exit code 0.',
  options: {
    platform: {
      flags: '--for <platform>',
      help: 'the result format',
      choices: ['gradescope', 'classroom50'],
    },
    tasks: { flags: '--task <task...>', help: 'tasks to grade; must come after the folder' },
    output: { flags: '--output <folder>', help: 'where to write the result (default: the current folder)' },
    points,
    seed: { ...seed, help: 'grade with this seed (default: a random one each time)' },
    jobs,
    requireIsolation,
    noRequireIsolation,
    cpuLimit,
  },
} as const satisfies CliCommand

export type AutogradeInvocation = InvocationOf<typeof autogradeCommand>
