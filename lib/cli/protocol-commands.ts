import type { CliCommand } from './command.ts'

/** Commands for programs that speak the protocol of Maelstrom by themselves. */
export const protocolCommands: CliCommand[] = [
  {
    name: 'node',
    arguments: '<task>',
    summary: 'run your program as a node of Maelstrom',
    examples: [
      { command: 'npx workbench node 1.1', description: 'your file in the workspace' },
      { command: 'npx workbench node 1.1 --file mine.js', description: 'a file anywhere' },
    ],
    description:
      'Runs your program by itself, in real time: it reads messages from standard input and writes them to standard output, a JSON object a line, as the protocol of Maelstrom has it. So it can be a node of any test bench that speaks that protocol. It logs to standard error. The program is not sandboxed: it can access your files, environment and network.',
    options: ['file'],
    load: () => import('./commands/node.ts'),
  },
  {
    name: 'test',
    summary: "put a node through one of Maelstrom's tests",
    examples: [
      { command: 'npx workbench test -w broadcast --bin main.go --node-count 25', description: 'simulated' },
      {
        command: 'npx workbench test -w g-set --bin ./node --nemesis partition',
        description: 'in real time',
      },
      { command: 'npx workbench test -w echo --bin node.js --json', description: 'for a script' },
    ],
    description:
      "Has clients make requests of a cluster while things go wrong, and judges the answers, with Maelstrom's flags and names. A program in Go, JavaScript or TypeScript runs in simulated time, and the same seed gives the same run; any other runs as it is, a process for each node. Programs that run in real time, including with --real, are not sandboxed. Exits with 0 when the result is valid.",
    options: [
      ...(['workload', 'bin', 'nodeCount', 'timeLimit', 'rate', 'concurrency', 'topology'] as const),
      ...(['latency', 'latencyDist', 'loss', 'duplicate', 'nemesis', 'nemesisInterval'] as const),
      ...(['availability', 'seed', 'real', 'logStderr', 'open', 'json'] as const),
    ],
    load: () => import('./commands/test.ts'),
  },
]
