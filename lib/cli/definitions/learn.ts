import type { CliCommand } from '../commands/definition.ts'

export const learnCommands: CliCommand[] = [
  {
    name: 'start',
    summary: 'open the course in the terminal',
    examples: {
      start: 'choose, write and grade tasks',
      'start --inline': 'draw below the prompt',
    },
    description:
      'Opens the current workspace in the interactive UI. If there is no workspace, it creates ./gossip-workspace. When not run in a terminal, it prints the task list instead.',
    options: ['inline'],
    load: () => import('../commands/start/run.ts'),
  },
  {
    name: 'list',
    summary: 'list the tasks and your progress',
    examples: {
      list: 'every task with its status and stars',
      'list --json': 'as JSON',
    },
    description: 'Lists the tasks in order, with your progress in this workspace.',
    options: ['json'],
    load: () => import('../commands/list/run.ts'),
  },
  {
    name: 'show',
    arguments: '<task>',
    summary: 'print a task',
    examples: {
      'show 1.1': "what to build and how it's graded",
      'show 1.1 --all': 'with details and background',
    },
    description:
      "Prints a task's problem, goal and checks. The problem is a real run of an earlier design, on your own code if you've passed that task. With --all, it also explains each check and lists real-world uses of the technique.",
    options: ['all'],
    runsPrograms: true,
    load: () => import('../commands/show/run.ts'),
  },
  {
    name: 'grade',
    arguments: '[task...]',
    summary: 'grade your program and explain failures',
    examples: {
      'grade 1.1': 'your workspace file',
      'grade 1.1 --watch': 'regrade on every save',
      'grade 1.1 --verbose': 'the full report',
      'grade 1.1 --file mine.js': 'another file',
      'grade 1.1 --bin ./node': 'any executable, in real time',
      'grade --all --json': 'every task, as JSON',
      'grade 1.1 --reporter github': 'in CI',
    },
    description:
      "Runs your program on simulated clusters in all of the task's scenarios, and explains the first failure. A pass gets a debrief. With --all, it prints one line per task. With --watch, it regrades on every save, starting with the run that failed. Exits with code 0 if the program passes and 1 if it fails.",
    options: ['all', 'file', 'bin', 'seed', 'watch', 'verbose', 'logs', 'json', 'reporter'],
    runsPrograms: true,
    load: () => import('../commands/grade/run.ts'),
  },
  {
    name: 'hint',
    arguments: '<task>',
    summary: 'show the next hint',
    examples: {
      'hint 1.1': 'the next unseen hint',
      'hint 1.1 --level 2': 'a specific hint',
    },
    description:
      "Shows a hint you haven't seen. If your last attempt failed, hints about the failed checks come first. The final hint gives away most of the solution.",
    options: ['level', 'json'],
    load: () => import('../commands/hint/run.ts'),
  },
  {
    name: 'status',
    summary: 'show your progress and the next step',
    examples: { status: 'attempts, hints and stars for each task' },
    description: 'Summarizes your progress in the current workspace.',
    options: [],
    load: () => import('../commands/status/run.ts'),
  },
  {
    name: 'solution',
    arguments: '<task>',
    summary: 'print the reference solution',
    examples: {
      'solution 1.1': 'compare it with yours',
      'solution 1.1 --spoil': 'see it before you pass',
    },
    description: 'Prints the reference solution. You must pass the task first, or use --spoil.',
    options: ['spoil', 'variants'],
    load: () => import('../commands/solution/run.ts'),
  },
  {
    name: 'reset',
    arguments: '<task>',
    summary: 'back up your file and restore the stub',
    examples: { 'reset 1.1': 'start the task over', 'reset 1.5 --from 1.1': 'start from your code for 1.1' },
    description:
      'Replaces your file with the original stub, or with a copy of your code for another task, plus a placeholder for each new handler. Saves a backup of your version in the same folder. Your progress is unaffected.',
    options: ['from'],
    load: () => import('../commands/reset/run.ts'),
  },
]
