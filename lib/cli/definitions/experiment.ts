import { maxPlaygroundNodes } from '../../grading/playground/limits.ts'
import type { CliCommand } from '../command.ts'

export const experimentCommands: CliCommand[] = [
  {
    name: 'play',
    arguments: '[task]',
    summary: 'run a live cluster and break it',
    examples: {
      play: 'a gossip cluster to try',
      'play 1.5 --nodes 9': 'your program',
      'play 4.3 --reference': 'our solution',
      'play play-1.5-1.plan.json': 'a saved plan',
    },
    description:
      'Runs a cluster in the terminal. Send requests, partition the network, crash nodes, skew clocks and drop messages, then rewind and try something else. Saving your file replays the same actions with the new code. Takes a task or a saved plan file. Without a workspace or --file, it runs the reference solution.',
    options: ['file', 'nodes', 'seed', 'reference'],
    optionOverrides: { nodes: { help: 'number of nodes', integer: { min: 1, max: maxPlaygroundNodes } } },
    load: () => import('../commands/play.ts'),
  },
  {
    name: 'fanout',
    summary: 'calculate the fanout a cluster needs',
    examples: {
      'fanout --nodes 25 --target 0.99 --rounds 5': 'as a table',
      'fanout --nodes 25 --target 0.99 --rounds 5 --json': 'as JSON',
    },
    description:
      'Calculates the smallest fanout that reaches every live node with the target probability, and compares it with textbook formulas. The result is exact unless an error bound is shown. With --model forever, informed nodes send in every round. With --model once, they send for one round. --solve rounds finds the number of rounds for a given --fanout.',
    options: [
      'nodes',
      'target',
      'rounds',
      'loss',
      'crashed',
      'model',
      'solve',
      'fanout',
      'trials',
      'seed',
      'json',
    ],
    load: () => import('../commands/fanout.ts'),
  },
  {
    name: 'simulate',
    summary: 'simulate an epidemic in a cluster',
    examples: {
      'simulate --nodes 12': 'node by node',
      'simulate --nodes 1000000': 'as a curve',
      'simulate --nodes 500 --model blind-coin --k 3': 'a rumor',
      'simulate --reproduce demers': 'the 1987 tables',
    },
    description:
      'Simulates how a message spreads through a cluster. Set --model to push, pull, push-pull or once (each node forwards once). You can also choose a rumor-mongering model, in which nodes eventually stop sending: feedback-counter, feedback-coin, blind-counter or blind-coin. The same seed gives the same result.',
    options: [
      'nodes',
      'model',
      'fanout',
      'k',
      'pull',
      'rounds',
      'loss',
      'crashed',
      'seed',
      'reproduce',
      'trials',
      'json',
    ],
    load: () => import('../commands/simulate.ts'),
  },
  {
    name: 'compare',
    arguments: '[comparison...]',
    summary: 'compare designs side by side',
    examples: {
      compare: 'list the comparisons',
      'compare --mine': 'your own broadcast programs',
      'compare push-pull': 'push, pull and push-pull',
      'compare spreading --seed 7': 'with a different seed',
      'compare --all': 'run every comparison',
    },
    description:
      'Runs alternative designs through the same requests and faults, and prints their cost and fault tolerance. Each comparison runs on your machine and takes a few seconds. Choose from spreading, push-pull, anti-entropy, forwarding, registry, crdt-sets, lww-vv and seats.',
    options: ['mine', 'all', 'seed', 'json'],
    optionOverrides: { mine: { help: "compare your programs for the broadcast tasks that you've passed" } },
    load: () => import('../commands/compare.ts'),
  },
  {
    name: 'scale',
    arguments: '<task>',
    summary: 'chart crash detection time by cluster size',
    examples: {
      'scale 5.1': 'your SWIM, with 10 to 200 nodes',
      'scale 5.1 --nodes 50': 'a quicker run, up to 50 nodes',
    },
    description:
      'Crashes nodes in clusters of increasing size. Charts how long it takes for a crash to be suspected, first by one node and then by all nodes. Compares your program with all-to-all heartbeats.',
    options: ['nodes', 'seed', 'file', 'json'],
    optionOverrides: { nodes: { help: 'largest cluster size to measure' } },
    load: () => import('../commands/scale.ts'),
  },
  {
    name: 'lww-demo',
    summary: 'watch last-writer-wins lose a write',
    examples: {
      'lww-demo': 'two clients, with clock skew',
      'lww-demo --clients 4 --skew 0': 'synchronized clocks',
      'lww-demo --mine': 'use your own 4.3 and 4.4',
    },
    description:
      'Clients write concurrently to partitioned replicas. The same requests go to a last-writer-wins store and a version-vector store. The results show which acknowledged writes are lost and why. The demo then measures the loss rate over many runs. You can also step through the race in `npx workbench start`.',
    options: ['clients', 'writes', 'replicas', 'skew', 'seed', 'trials', 'mine', 'json'],
    load: () => import('../commands/lww-demo.ts'),
  },
]
