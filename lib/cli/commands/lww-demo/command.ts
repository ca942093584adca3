import type { CliCommand, InvocationOf } from '../definition.ts'
import { json, seed, trials } from '../shared-options.ts'

export const lwwDemoCommand = {
  name: 'lww-demo',
  summary: 'watch last-writer-wins lose a write',
  examples: {
    'lww-demo': 'two clients, with clock skew',
    'lww-demo --clients 4 --skew 0': 'synchronized clocks',
    'lww-demo --mine': 'use your own 4.3 and 4.4',
  },
  description:
    'Clients write concurrently to partitioned replicas. The same requests go to a last-writer-wins store and a version-vector store. The results show which acknowledged writes are lost and why. The demo then measures the loss rate over many runs. You can also step through the race in `npx workbench start`.',
  options: {
    clients: { flags: '--clients <n>', help: 'number of clients', integer: { min: 1, max: 8 } },
    writes: { flags: '--writes <n>', help: 'writes per client', integer: { min: 1, max: 9 } },
    replicas: { flags: '--replicas <n>', help: 'number of replicas', integer: { min: 2, max: 5 } },
    skew: {
      flags: '--skew <ms>',
      help: "how far the last replica's clock runs ahead",
      integer: { min: 0, max: 60_000 },
    },
    seed,
    trials,
    mine: { flags: '--mine', help: "use your own programs for the tasks you've started" },
    json,
  },
} as const satisfies CliCommand

export type LwwDemoInvocation = InvocationOf<typeof lwwDemoCommand>
