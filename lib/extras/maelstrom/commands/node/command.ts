import type { CliCommand, InvocationOf } from '../../../../cli/options/definition.ts'
import { file } from '../../../../cli/options/shared-options.ts'

export const nodeCommand = {
  name: 'node',
  arguments: '<task>',
  summary: 'run your program as a Maelstrom node',
  examples: {
    'node 1.1': 'your workspace file',
    'node 1.1 --file mine.js': 'another file',
  },
  description:
    "Runs your program in real time for any harness that uses Maelstrom's protocol: " +
    'one JSON message per line on stdin and stdout, with logs on stderr. ' +
    'The program is not sandboxed: it can access your files, environment and network.',
  options: { file },
} as const satisfies CliCommand

export type NodeInvocation = InvocationOf<typeof nodeCommand>
