import type { CliCommand, InvocationOf } from '../../options/definition.ts'
import { file, logs } from '../../options/shared-options.ts'

export const replayCommand = {
  name: 'replay',
  arguments: '[run]',
  defaultTask: 'current',
  summary: 'rerun a failed run',
  examples: {
    'replay 1.1': "the task's last failure",
    'replay 1.1-ring-of-6-s1001': 'a run from a report',
    'replay 1.1-ring-of-6-s1001 --file a.js': 'with another file',
    'replay 1.2-problem': "a task's problem",
    'replay run.plan.json': 'a playground plan',
    'replay <run> --diagram': 'draw every message',
    'replay <run> --inspect --node n3': 'debug n3 in VS Code',
  },
  description:
    'Replays a saved run with your current program, checks the result, and shows how the values propagated. ' +
    'An unchanged program produces exactly the same events. ' +
    "If the run wasn't saved, it's rebuilt from the task, scenario and seed in its ID. " +
    "A plan file isn't graded: the command exits with code 1 if your program fails with an error, " +
    "or if replicas still differ at the task's deadline, after faults that the task requires it to tolerate.",
  options: {
    file,
    logs,
    libraryLogs: {
      flags: '--library-logs',
      help: "like --logs, with the Go library's Received and Sent lines",
    },
    star: { flags: '--star <id>', help: 'explain this missed star' },
    diagram: { flags: '--diagram', help: 'print the whole run as a space-time diagram' },
    inspect: { flags: '--inspect', help: 'wait for VS Code or Chrome DevTools; not sandboxed' },
    node: { flags: '--node <id>', help: 'with --inspect, stop only on this node' },
    at: { flags: '--at <time>', help: 'with --inspect, start at this simulated time, such as 4.5s' },
    port: {
      flags: '--port <n>',
      help: 'with --inspect, listen on this port (default: 9229)',
      integer: { min: 0, max: 65_535 },
    },
  },
} as const satisfies CliCommand

export type ReplayInvocation = InvocationOf<typeof replayCommand>
