import type { CliCommand, InvocationOf } from '../../../../cli/options/definition.ts'
import { seed } from '../../../../cli/options/shared-options.ts'

export const classCommand = {
  name: 'class',
  arguments: '<folder...>',
  subcommands: { merge: 'merge the reports of shards' },
  summary: 'grade a whole class',
  examples: {
    'class submissions --task 1.1': 'one task',
    'class submissions --report out': 'every submitted task',
    'class in --task 1.1 --seed $S --shard 3/8': 'one of 8 machines',
    'class merge out/* --report all': 'merge the shards',
  },
  description:
    'Grades a folder with one subfolder or file per learner, as exported by Classroom 50, Moodle or Canvas. ' +
    'Writes a page for each learner, plus an overview page, a gradebook and a JUnit file. ' +
    'Run it again to resume after an interruption, or to add late work or another task. ' +
    "Each learner's best attempt counts. " +
    'Each submission runs in its own processes, which bubblewrap isolates. That needs Linux.',
  options: {
    tasks: {
      flags: '--task <task...>',
      help: 'tasks to grade; must come after the folder (default: inferred from file names)',
    },
    report: { flags: '--report <folder>', help: 'output folder' },
    map: {
      flags: '--map <csv>',
      help: '"learner,task,file" rows for files that can\'t be identified by name',
    },
    naming: {
      flags: '--naming <scheme>',
      help: 'how to read ambiguous names',
      choices: ['canvas', 'plain'],
    },
    worksheets: {
      flags: '--worksheet <csv...>',
      help: "Moodle's grading worksheets, to match learners across assignments",
    },
    assignments: {
      flags: '--assignment <name...>',
      help: 'Classroom assignments, to match hw1-ada with hw2-ada',
    },
    points: { flags: '--points <task=n...>', help: 'gradebook points for a pass, as in 1.1=10 (default: 1)' },
    seed: { ...seed, help: 'grade with this seed (default: a random one for each new task)' },
    shard: {
      flags: '--shard <i/n>',
      help: 'grade one of n parts of the class, for `class merge`; needs --task and --seed',
    },
    jobs: {
      flags: '--jobs <n>',
      help: 'submissions to grade at once (default: one per core, if memory allows)',
      integer: { min: 1, max: 1024 },
    },
    requireIsolation: {
      flags: '--require-isolation',
      help: 'grade nothing unless bubblewrap works (default)',
    },
    noRequireIsolation: {
      flags: '--no-require-isolation',
      help: 'grade even without bubblewrap, as in a container or on a Mac',
    },
    cpuLimit: {
      flags: '--cpu-limit <s>',
      help: 'CPU seconds for each submission (default: 60, or 300 for Go)',
      integer: { min: 1, max: 86_400 },
    },
  },
} as const satisfies CliCommand

export type ClassInvocation = InvocationOf<typeof classCommand>
