import type { CliCommand, InvocationOf } from '../../../../cli/options/definition.ts'
import { json, loss, seed } from '../../../../cli/options/shared-options.ts'
import {
  nemesisNames,
  topologyNames,
  unsupportedWorkloadNames,
  workloadNames,
} from '../../workloads/settings.ts'
import { bin, race, real } from '../options.ts'
import { maelstromOptions } from './maelstrom-options.ts'

export const maxTestNodes = 200

export const testCommand = {
  name: 'test',
  arguments: '[task...]',
  summary: 'run a Maelstrom workload against a node',
  examples: {
    'test -w broadcast --bin main.go --node-count 25': 'simulated',
    'test -w g-set --bin ./node --nemesis partition': 'in real time',
    'test -w echo --bin node.js --json': 'as JSON',
  },
  description:
    "Sends client requests to a cluster, injects faults and checks the replies, using Maelstrom's flags and names. " +
    'Go, JavaScript and TypeScript programs run in simulated time, where the same seed gives the same run. ' +
    'Other programs run as one process per node. ' +
    'Those processes are not sandboxed, and neither are programs run with --real or --race. ' +
    'Exits with code 0 if the result is valid. Given a task, or no program, it runs `grade` instead.',
  options: {
    workload: {
      flags: '-w, --workload <name>',
      help: 'workload to run',
      choices: workloadNames,
      unsupported: {
        values: unsupportedWorkloadNames,
        describe: (name: string) =>
          `The ${name} workload isn't supported, so run it in Maelstrom. The workbench supports ${workloadNames.join(', ')}.`,
      },
    },
    bin,
    nodeCount: { flags: '--node-count <n>', help: 'number of nodes', integer: { min: 1, max: maxTestNodes } },
    timeLimit: {
      flags: '--time-limit <s>',
      help: 'how long clients send requests',
      integer: { min: 1, max: 3600 },
    },
    rate: { flags: '--rate <n>', help: 'total client requests per second', decimal: { min: 0, max: 10_000 } },
    concurrency: { flags: '--concurrency <n>', help: 'number of clients, or clients per node, as in 4n' },
    topology: { flags: '--topology <name>', help: 'network topology', choices: topologyNames },
    latency: {
      flags: '--latency <ms>',
      help: 'mean latency between nodes',
      integer: { min: 0, max: 60_000 },
    },
    latencyDist: {
      flags: '--latency-dist <name>',
      help: 'latency distribution',
      choices: ['constant', 'uniform', 'exponential'],
    },
    loss,
    duplicate: {
      flags: '--duplicate <p>',
      help: 'probability of duplicating a message',
      decimal: { min: 0, max: 1 },
    },
    nemesis: {
      flags: '--nemesis <faults>',
      help: 'comma-separated faults: partition, one-way, kill, pause',
      suggestions: nemesisNames,
    },
    nemesisInterval: {
      flags: '--nemesis-interval <s>',
      help: 'mean duration of each fault and of the gap after it',
      decimal: { min: 0.1, max: 3600 },
    },
    availability: { flags: '--availability <p>', help: 'fraction of requests that must succeed, or "total"' },
    seed,
    real,
    race,
    logStderr: { flags: '--log-stderr', help: 'print the first lines that nodes wrote to stderr' },
    ...maelstromOptions,
    open: { flags: '--open', help: 'open the run in the terminal UI', conflicts: ['json'] },
    json,
    // These are `grade`'s, and apply only to a task.
    all: { flags: '--all', conflicts: ['bin', 'file'] },
    file: { flags: '--file <program>', conflicts: ['bin'] },
    reference: { flags: '--reference', conflicts: ['bin', 'file', 'watch'] },
    verbose: { flags: '--verbose', conflicts: ['bin'] },
    logs: { flags: '--logs', conflicts: ['bin', 'json'] },
    watch: { flags: '--watch', conflicts: ['bin', 'all', 'json'] },
  },
} as const satisfies CliCommand

export type TestInvocation = InvocationOf<typeof testCommand>
