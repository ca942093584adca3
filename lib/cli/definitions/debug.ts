import type { CliCommand } from '../commands/definition.ts'

export const debugCommands: CliCommand[] = [
  {
    name: 'replay',
    arguments: '<run>',
    summary: 'rerun a failed run',
    examples: {
      'replay 1.1-ring-of-6-s1001': 'a run from a report',
      'replay 1.1-ring-of-6-s1001 --file a.js': 'with another file',
      'replay 1.2-problem': "a task's problem",
      'replay run.plan.json': 'a playground plan',
      'replay <run> --diagram': 'draw every message',
      'replay <run> --inspect --node n3': 'debug n3 in VS Code',
    },
    description:
      "Replays a saved run with your current program, checks the result, and shows how the values propagated. An unchanged program produces exactly the same events. If the run wasn't saved, it's rebuilt from the task, scenario and seed in its ID. A plan file isn't graded: the command exits with code 1 if your program fails with an error, or if replicas still differ 5 s after the last request or fault.",
    options: ['file', 'logs', 'diagram', 'inspect', 'node', 'at', 'port'],
    load: () => import('../commands/replay/run.ts'),
  },
  {
    name: 'report',
    arguments: '[run]',
    summary: 'write an HTML report of a failure',
    examples: {
      report: 'your latest result',
      'report 1.1 --out why.html': "a task's latest result",
      'report 1.1-ring-of-6-s1001-min': 'a specific run',
    },
    description:
      'Writes a self-contained HTML file with the verdict, the explanation, an animation of the run, and your source code. Takes a run ID, a plan file or a task, and defaults to the task you graded last.',
    options: ['out', 'file'],
    load: () => import('../commands/report/run.ts'),
  },
  {
    name: 'fuzz',
    arguments: '<task>',
    summary: 'test your program on random fault schedules',
    examples: {
      'fuzz 1.5': 'search for 10 seconds',
      'fuzz 1.5 --runs 5000': 'a fixed number of runs',
      'fuzz 1.5 --file a.js': 'another file',
    },
    description:
      "Grading includes a few runs whose cluster size, faults and requests are drawn at random from the task's fault model. This command keeps drawing such runs. If one fails, it prints the shrunk failure and exits with code 1. Otherwise, it prints what the runs covered and exits with code 0.",
    options: ['runs', 'seconds', 'seed', 'file', 'verbose', 'json'],
    load: () => import('../commands/fuzz/run.ts'),
  },
  {
    name: 'explore',
    arguments: '<task>',
    summary: 'model-check your program on small clusters',
    examples: {
      'explore 4.1': 'search for 10 seconds',
      'explore 4.1 --nodes 3 --faults 1': 'only these sizes',
      'explore 4.1 --file a.js': 'another file',
    },
    description:
      'Grading samples a few schedules. This command tries all of them, smallest clusters first: every ordering of messages, drops, delays, duplicates, partitions and client requests. If it finds a failure, it prints the shortest failing schedule and exits with code 1. Open that schedule with `replay`. Otherwise, it prints the sizes it verified and exits with code 0.',
    options: ['nodes', 'values', 'faults', 'seconds', 'file', 'json'],
    optionOverrides: { nodes: { help: 'number of nodes' } },
    load: () => import('../commands/explore/run.ts'),
  },
]
