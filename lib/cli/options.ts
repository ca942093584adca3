import { topologyNames, unsupportedWorkloadNames, workloadNames } from '../grading/workloads/settings.ts'
import { maelstromOptionSpecs } from './maelstrom-options.ts'

/** The options of all commands. Each command lists the ones it accepts. */
export type CliOptions = { [Name in OptionName]?: OptionValue<(typeof specs)[Name]> }

export type OptionName = keyof typeof specs

/** The value that Commander parses for an option. */
type OptionValue<Spec> = Spec extends { integer: { keyword: infer Keyword } }
  ? number | Keyword
  : Spec extends { integer: object } | { decimal: object }
    ? number
    : Spec extends { repeatable: true }
      ? string[]
      : FlagValue<Spec>

type FlagValue<Spec> = Spec extends { flags: `${string}<${infer Placeholder}>` }
  ? Placeholder extends `${string}...`
    ? string[]
    : string
  : true

export type OptionSpec = {
  flags: string
  /** An option without help text is hidden. */
  help?: string
  /** Accepts an integer in this range, or the keyword. */
  integer?: { min: number; max: number; keyword?: string }
  /** Accepts any number in this range. */
  decimal?: { min: number; max: number }
  choices?: readonly string[]
  /** Known but unsupported values, which get a specific error instead of the generic one for a typo. */
  unsupported?: { values: readonly string[]; describe(value: string): string }
  /** Collects the value of every occurrence. */
  repeatable?: true
  /** Why the option is accepted but has no effect. */
  ignoredBecause?: string
  conflicts?: readonly OptionName[]
}

/** Run seeds start at 1,000 times this seed, and must remain safe integers. */
const maxSeed = 999_999_999_999

/** 1,000 times the largest cluster that the formulas were tested with. */
const maxNodes = 1_000_000_000

export const maxTestNodes = 200

const probability = { min: 0, max: 1 }

const specs = {
  ...maelstromOptionSpecs,
  all: { flags: '--all', help: 'include everything', conflicts: ['file', 'task'] },
  at: { flags: '--at <time>', help: 'with --inspect, start at this simulated time, such as 4.5s' },
  availability: { flags: '--availability <p>', help: 'fraction of requests that must succeed, or "total"' },
  bin: {
    flags: '--bin <command...>',
    help: 'a program in any language, with its arguments (put flags after --); programs that run in real time are not sandboxed',
    conflicts: ['all', 'file', 'watch'],
  },
  clients: { flags: '--clients <n>', help: 'number of clients', integer: { min: 1, max: 8 } },
  concurrency: { flags: '--concurrency <n>', help: 'number of clients, or clients per node, as in 4n' },
  cpuLimit: {
    flags: '--cpu-limit <s>',
    help: 'CPU seconds for each submission (default: 60, or 300 for Go)',
    integer: { min: 1, max: 86_400 },
  },
  crashed: {
    flags: '--crashed <n>',
    help: 'number of crashed nodes; peers still contact them but get no reply',
    integer: { min: 0, max: maxNodes },
  },
  duplicate: { flags: '--duplicate <p>', help: 'probability of duplicating a message', decimal: probability },
  fanout: {
    flags: '--fanout <k>',
    help: 'number of peers each node picks per round',
    integer: { min: 0, max: maxNodes },
  },
  faults: { flags: '--faults <n>', help: 'maximum faults per schedule', integer: { min: 0, max: 5 } },
  file: { flags: '--file <program>', help: 'use this .ts, .js or .go file instead of the workspace file' },
  from: { flags: '--from <task>', help: 'start from a copy of your code for this task, instead of the stub' },
  inline: { flags: '--inline', help: 'draw below the prompt and keep the output in the scrollback' },
  inspect: { flags: '--inspect', help: 'wait for VS Code or Chrome DevTools; not sandboxed' },
  latency: { flags: '--latency <ms>', help: 'mean latency between nodes', integer: { min: 0, max: 60_000 } },
  latencyDist: {
    flags: '--latency-dist <name>',
    help: 'latency distribution',
    choices: ['constant', 'uniform', 'exponential'],
  },
  install: { flags: '--install', help: 'install the completion script', conflicts: ['uninstall'] },
  json: { flags: '--json', help: 'print JSON' },
  k: {
    flags: '--k <k>',
    help: 'when a node stops spreading a rumor: after k contacts (counter) or with probability 1/k (coin)',
    integer: { min: 1, max: 1000 },
  },
  level: {
    flags: '--level <n>',
    help: 'hint level; higher levels reveal more',
    integer: { min: 1, max: 99 },
  },
  logs: { flags: '--logs', help: "print your program's console output", conflicts: ['json', 'reporter'] },
  logStderr: { flags: '--log-stderr', help: 'print the first lines that nodes wrote to stderr' },
  loss: { flags: '--loss <p>', help: 'probability of dropping a message', decimal: probability },
  map: { flags: '--map <csv>', help: '"learner,task,file" rows for files that can\'t be identified by name' },
  mine: { flags: '--mine', help: "use your own programs for the tasks you've started" },
  model: { flags: '--model <name>', help: 'gossip model (see above)' },
  nemesis: { flags: '--nemesis <faults>', help: 'comma-separated faults: partition, one-way, kill, pause' },
  nemesisInterval: {
    flags: '--nemesis-interval <s>',
    help: 'mean duration of each fault and of the gap after it',
    decimal: { min: 0.1, max: 3600 },
  },
  node: { flags: '--node <id>', help: 'with --inspect, stop only on this node' },
  nodeCount: { flags: '--node-count <n>', help: 'number of nodes', integer: { min: 1, max: maxTestNodes } },
  nodes: {
    flags: '--nodes <n>',
    help: 'number of nodes, including the source and crashed nodes',
    integer: { min: 1, max: maxNodes },
  },
  open: { flags: '--open', help: 'open the run in the terminal UI', conflicts: ['json'] },
  out: { flags: '--out <file>', help: 'output file' },
  port: {
    flags: '--port <n>',
    help: 'with --inspect, listen on this port (default: 9229)',
    integer: { min: 0, max: 65_535 },
  },
  practice: {
    flags: '--practice',
    help: 'ask one question at a time, and reveal the answer on Enter',
    conflicts: ['json', 'all'],
  },
  pull: { flags: '--pull', help: 'spread the rumor by pull instead of push' },
  reference: { flags: '--reference', help: 'run the reference solution, without showing its source' },
  replicas: { flags: '--replicas <n>', help: 'number of replicas', integer: { min: 2, max: 5 } },
  report: { flags: '--report <folder>', help: 'output folder' },
  rate: { flags: '--rate <n>', help: 'total client requests per second', decimal: { min: 0, max: 10_000 } },
  real: { flags: '--real', help: 'run a Go or JavaScript program in real time, without the sandbox' },
  reporter: {
    flags: '--reporter <format>',
    help: 'output format for CI',
    choices: ['junit', 'github'],
    conflicts: ['json', 'watch'],
  },
  reproduce: { flags: '--reproduce <paper>', help: "reproduce a paper's tables", choices: ['demers'] },
  requireIsolation: { flags: '--require-isolation', help: 'grade nothing unless bubblewrap works' },
  rounds: {
    flags: '--rounds <n>',
    help: 'number of rounds, or "inf" to run until no node sends',
    integer: { min: 1, max: 1000, keyword: 'inf' },
  },
  run: { flags: '--run', help: 'grade an example program with this mistake' },
  runs: {
    flags: '--runs <n>',
    help: 'number of generated runs',
    integer: { min: 1, max: 1_000_000 },
    conflicts: ['seconds'],
  },
  seconds: { flags: '--seconds <n>', help: 'search time limit', integer: { min: 1, max: 86_400 } },
  seed: {
    flags: '--seed <n>',
    help: 'random seed; the same seed gives the same runs',
    integer: { min: 0, max: maxSeed },
  },
  seeds: { flags: '--seeds <n>', help: 'number of seeds per program', integer: { min: 1, max: 100_000 } },
  shard: { flags: '--shard <i/n>', help: 'grade only shard i of n, such as 3/8; combine with `class merge`' },
  skew: {
    flags: '--skew <ms>',
    help: "how far the last replica's clock runs ahead",
    integer: { min: 0, max: 60_000 },
  },
  solve: { flags: '--solve <what>', help: 'the quantity to solve for', choices: ['fanout', 'rounds'] },
  spoil: { flags: '--spoil', help: "show the solution even if you haven't passed" },
  target: {
    flags: '--target <p>',
    help: 'required probability of reaching every live node',
    decimal: probability,
  },
  task: { flags: '--task <task>', help: 'limit to one task' },
  tasks: {
    flags: '--task <task...>',
    help: 'tasks to grade; must come after the folder (default: inferred from file names)',
  },
  timeLimit: {
    flags: '--time-limit <s>',
    help: 'how long clients send requests',
    integer: { min: 1, max: 3600 },
  },
  topology: { flags: '--topology <name>', help: 'network topology', choices: topologyNames },
  trials: { flags: '--trials <n>', help: 'number of simulated runs', integer: { min: 1, max: 10_000_000 } },
  uninstall: { flags: '--uninstall', help: 'undo --install' },
  values: { flags: '--values <n>', help: 'number of client requests', integer: { min: 1, max: 9 } },
  variants: { flags: '--variants', help: 'also print alternative solutions' },
  verbose: { flags: '--verbose', help: 'show details of every check, plus metrics and a diagram' },
  watch: { flags: '--watch', help: 'regrade on every save', conflicts: ['json', 'all'] },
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
  writes: { flags: '--writes <n>', help: 'writes per client', integer: { min: 1, max: 9 } },
} as const

export const optionSpecs: Record<OptionName, OptionSpec> = specs
