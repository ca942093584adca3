import type { CliCommand } from '../commands/definition.ts'
import { maelstromOptionNames } from '../commands/test/maelstrom-options.ts'

export const maelstromCommands: CliCommand[] = [
  {
    name: 'test',
    summary: 'run a Maelstrom workload against a node',
    examples: {
      'test -w broadcast --bin main.go --node-count 25': 'simulated',
      'test -w g-set --bin ./node --nemesis partition': 'in real time',
      'test -w echo --bin node.js --json': 'as JSON',
    },
    description:
      "Sends client requests to a cluster, injects faults and checks the replies, using Maelstrom's flags and names. Go, JavaScript and TypeScript programs run in simulated time, where the same seed gives the same run. Other programs run as one process per node. Those processes are not sandboxed, and neither are programs run with --real. Exits with code 0 if the result is valid.",
    options: [
      'workload',
      'bin',
      'nodeCount',
      'timeLimit',
      'rate',
      'concurrency',
      'topology',
      'latency',
      'latencyDist',
      'loss',
      'duplicate',
      'nemesis',
      'nemesisInterval',
      'availability',
      'seed',
      'real',
      'logStderr',
      ...maelstromOptionNames,
      'open',
      'json',
    ],
    load: () => import('../commands/test/run.ts'),
  },
  {
    name: 'node',
    arguments: '<task>',
    summary: 'run your program as a Maelstrom node',
    examples: {
      'node 1.1': 'your workspace file',
      'node 1.1 --file mine.js': 'another file',
    },
    description:
      "Runs your program in real time for any harness that uses Maelstrom's protocol: one JSON message per line on stdin and stdout, with logs on stderr. The program is not sandboxed: it can access your files, environment and network.",
    options: ['file'],
    load: () => import('../commands/node/run.ts'),
  },
]
