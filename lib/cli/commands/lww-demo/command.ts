import type { CliCommand, InvocationOf } from '../../options/definition.ts'
import { json, seed, trials } from '../../options/shared-options.ts'

export const lwwDemoCommand = {
  name: 'lww-demo',
  aliases: ['lww'],
  summary: 'watch last-writer-wins lose a write',
  examples: {
    'lww-demo': 'two clients, with clock skew',
    'lww-demo --clients 4 --skew 0': 'synchronized clocks',
    'lww-demo --mine': 'use your own 4.3 and 4.4',
  },
  description:
    'Clients add items to one shopping cart on partitioned replicas, ' +
    'once with last-writer-wins and once with version vectors. ' +
    'An item is lost if it was acknowledged but is missing from the final cart. ' +
    'A chart then shows loss against contention, on a fixed workload without a partition. ' +
    'You can also step through the race in `npx workbench start`.',
  options: {
    clients: { flags: '--clients <n>', help: 'clients in the race', integer: { min: 1, max: 8 } },
    writes: { flags: '--writes <n>', help: 'items per client in the race', integer: { min: 1, max: 9 } },
    replicas: { flags: '--replicas <n>', help: 'replicas in the race', integer: { min: 2, max: 5 } },
    skew: {
      flags: '--skew <ms>',
      help: "how far the last replica's clock runs ahead",
      integer: { min: 0, max: 60_000 },
    },
    seed,
    trials: {
      ...trials,
      help: 'runs for each bar of the chart (default: 100, or 10 in Go)',
      integer: { min: 1, max: 10_000 },
    },
    mine: { flags: '--mine', help: "use your own programs for the tasks you've started" },
    json,
  },
} as const satisfies CliCommand

export type LwwDemoInvocation = InvocationOf<typeof lwwDemoCommand>
