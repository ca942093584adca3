import type { CliCommand, InvocationOf } from '../../options/definition.ts'
import { all, json, seed } from '../../options/shared-options.ts'

export const compareCommand = {
  name: 'compare',
  arguments: '[comparison...]',
  summary: 'compare designs side by side',
  examples: {
    compare: 'list the comparisons',
    'compare --mine': 'measure your own designs',
    'compare push-pull': 'push, pull and push-pull',
    'compare spreading --seed 7': 'with a different seed',
    'compare --all': 'run every comparison',
  },
  description:
    'Runs alternative designs through the same requests and faults, and prints their cost and fault tolerance. ' +
    'Each comparison runs on your machine. ' +
    'Choose from spreading, push-pull, anti-entropy, forwarding, registry, crdt-sets, lww-vv, seats and phi, ' +
    "which take a few seconds each, or demers, which repeats a paper's experiment on 1,000 nodes and takes longer.",
  options: {
    mine: { flags: '--mine', help: "compare the broadcast programs and CRDTs that you've passed" },
    all,
    seed,
    json,
  },
} as const satisfies CliCommand

export type CompareInvocation = InvocationOf<typeof compareCommand>
