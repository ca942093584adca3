import { topologyNames, workloadNames } from '../grading/workloads/settings.ts'

/** An option means the same wherever it is allowed. */
export type CliOptions = {
  all?: true
  availability?: string
  bin?: string[]
  clients?: number
  concurrency?: string
  crashed?: number
  duplicate?: number
  fanout?: number
  faults?: number
  file?: string
  guess?: number
  inline?: true
  install?: true
  latency?: number
  latencyDist?: string
  json?: true
  k?: number
  level?: number
  logStderr?: true
  loss?: number
  map?: string
  mine?: true
  model?: string
  nemesis?: string
  nemesisInterval?: number
  nodeCount?: number
  nodes?: number
  open?: true
  out?: string
  practice?: true
  pull?: true
  rate?: number
  real?: true
  replicas?: number
  report?: string
  reporter?: string
  reproduce?: string
  rounds?: number | 'inf'
  run?: true
  seconds?: number
  seed?: number
  seeds?: number
  shard?: string
  skew?: number
  solve?: string
  spoil?: true
  target?: number
  timeLimit?: number
  topology?: string
  workload?: string
  task?: string
  tasks?: string[]
  trials?: number
  uninstall?: true
  values?: number
  variants?: true
  watch?: true
  writes?: number
}

export type OptionName = keyof CliOptions

export type OptionSpec = {
  flags: string
  help: string
  /** Present on an option whose value is a whole number. */
  integer?: { min: number; max: number; keyword?: string }
  /** Present on an option whose value is a chance. */
  probability?: true
  /** Present on an option whose value is one of these words. */
  choices?: string[]
  conflicts?: OptionName[]
}

/** The runs of one grading have seeds of their own, counted from its seed times 1,000, and those must stay exact. */
const largestSeed = 999_999_999_999

/** As many as the formulas have been tried with, times a thousand. */
const mostNodes = 1_000_000_000

export const optionSpecs: { [name in OptionName]: OptionSpec } = {
  all: { flags: '--all', help: 'all there is, instead of a part', conflicts: ['file', 'task'] },
  availability: { flags: '--availability <p>', help: 'the share of requests that must succeed, or total' },
  bin: {
    flags: '--bin <command...>',
    help: 'a program in any language, and its arguments (behind -- those with a dash); not sandboxed in real time',
    conflicts: ['all', 'file', 'watch'],
  },
  clients: {
    flags: '--clients <n>',
    help: 'how many clients write',
    integer: { min: 1, max: 8 },
  },
  concurrency: {
    flags: '--concurrency <n>',
    help: 'how many clients there are, or so many for each node, as in 4n',
  },
  crashed: {
    flags: '--crashed <n>',
    help: 'how many nodes are down; they are still picked, and never answer',
    integer: { min: 0, max: mostNodes },
  },
  duplicate: {
    flags: '--duplicate <p>',
    help: 'the chance of each message to come twice',
    probability: true,
  },
  fanout: {
    flags: '--fanout <k>',
    help: 'how many others a node picks in a round',
    integer: { min: 0, max: mostNodes },
  },
  faults: {
    flags: '--faults <n>',
    help: 'how many things may go wrong in one schedule',
    integer: { min: 0, max: 5 },
  },
  file: {
    flags: '--file <program>',
    help: 'a program anywhere, .ts, .js or .go, instead of the one in the workspace',
  },
  guess: {
    flags: '--guess <k>',
    help: 'the K that 1,000 nodes need, as you guess; the answer has two pictures',
    integer: { min: 1, max: mostNodes },
    conflicts: [
      ...(['nodes', 'target', 'rounds', 'loss', 'crashed', 'model', 'solve', 'fanout'] as const),
      ...(['trials', 'seed', 'json'] as const),
    ],
  },
  inline: { flags: '--inline', help: 'draw below the prompt, so that what was shown stays there' },
  latency: {
    flags: '--latency <ms>',
    help: 'how long a message between nodes takes, on average',
    integer: { min: 0, max: 60_000 },
  },
  latencyDist: {
    flags: '--latency-dist <name>',
    help: 'how that varies',
    choices: ['constant', 'uniform', 'exponential'],
  },
  install: { flags: '--install', help: 'put it where the shell reads it', conflicts: ['uninstall'] },
  json: { flags: '--json', help: 'print JSON for a program to read' },
  k: {
    flags: '--k <k>',
    help: 'when a node loses interest in a rumor: the counter, or 1/k for the coin',
    integer: { min: 1, max: 1000 },
  },
  level: {
    flags: '--level <n>',
    help: 'which hint: the higher, the more it tells',
    integer: { min: 1, max: 99 },
  },
  logStderr: { flags: '--log-stderr', help: 'print the first lines that nodes wrote to standard error' },
  loss: { flags: '--loss <p>', help: 'the chance of each message to be lost', probability: true },
  map: {
    flags: '--map <csv>',
    help: 'whose files are which: a line "learner,task,file" for each that its name does not tell',
  },
  mine: { flags: '--mine', help: 'your own programs, as far as you have begun them' },
  model: { flags: '--model <name>', help: 'who sends when; see above' },
  nemesis: {
    flags: '--nemesis <faults>',
    help: 'what goes wrong, with commas: partition, one-way, kill, pause',
  },
  nemesisInterval: {
    flags: '--nemesis-interval <s>',
    help: 'how long each fault lasts, and the quiet after it, on average',
    integer: { min: 1, max: 3600 },
  },
  nodeCount: { flags: '--node-count <n>', help: 'how many nodes there are', integer: { min: 1, max: 200 } },
  nodes: {
    flags: '--nodes <n>',
    help: 'how many nodes there are, the source and the crashed included',
    integer: { min: 1, max: mostNodes },
  },
  open: { flags: '--open', help: 'show the run in the run screen', conflicts: ['json'] },
  out: { flags: '--out <file>', help: 'where to write it' },
  practice: {
    flags: '--practice',
    help: 'ask one after the other, and show each answer when Enter is pressed',
    conflicts: ['json', 'all'],
  },
  pull: { flags: '--pull', help: 'a rumor goes to who asks for it, instead of being pushed' },
  replicas: {
    flags: '--replicas <n>',
    help: 'how many replicas they write to, in turn',
    integer: { min: 2, max: 5 },
  },
  report: { flags: '--report <folder>', help: 'where pages, tables and what was graded are put' },
  rate: {
    flags: '--rate <n>',
    help: 'how many requests clients make in a second, all together',
    integer: { min: 1, max: 10_000 },
  },
  real: { flags: '--real', help: 'run a program in Go or JavaScript in real time, without the sandbox' },
  reporter: {
    flags: '--reporter <format>',
    help: 'print it for the tools of a pipeline',
    choices: ['junit', 'tap', 'github'],
    conflicts: ['json', 'watch'],
  },
  reproduce: { flags: '--reproduce <paper>', help: 'the tables of a paper beside ours', choices: ['demers'] },
  rounds: {
    flags: '--rounds <n>',
    help: 'how many rounds there are, or inf: until nobody sends any more',
    integer: { min: 1, max: 1000, keyword: 'inf' },
  },
  run: { flags: '--run', help: 'grade the program that makes it, and show what the grader says' },
  seconds: {
    flags: '--seconds <n>',
    help: 'how long to search',
    integer: { min: 1, max: 86_400 },
  },
  seed: {
    flags: '--seed <n>',
    help: 'throw other dice; the same seed gives the same runs',
    integer: { min: 0, max: largestSeed },
  },
  seeds: {
    flags: '--seeds <n>',
    help: 'how many fresh seeds to prove each program with',
    integer: { min: 1, max: 100_000 },
  },
  shard: { flags: '--shard <i/n>', help: 'the part i of n alone, such as 3/8; merge puts them together' },
  skew: {
    flags: '--skew <ms>',
    help: 'how far the clock of the last replica they write to is ahead',
    integer: { min: 0, max: 60_000 },
  },
  solve: { flags: '--solve <what>', help: 'what to look for', choices: ['fanout', 'rounds'] },
  spoil: { flags: '--spoil', help: 'show it although you have not passed' },
  target: {
    flags: '--target <p>',
    help: 'the chance wanted that every live node gets the message',
    probability: true,
  },
  task: { flags: '--task <task>', help: 'one task alone' },
  tasks: { flags: '--task <task...>', help: 'these tasks; otherwise those that files are named after' },
  timeLimit: {
    flags: '--time-limit <s>',
    help: 'for how long clients make requests',
    integer: { min: 1, max: 3600 },
  },
  topology: { flags: '--topology <name>', help: 'who is whose neighbour', choices: [...topologyNames] },
  trials: {
    flags: '--trials <n>',
    help: 'how many simulated runs to hold against the result',
    integer: { min: 1, max: 10_000_000 },
  },
  uninstall: { flags: '--uninstall', help: 'take back what --install did' },
  values: {
    flags: '--values <n>',
    help: 'how many requests clients make',
    integer: { min: 1, max: 9 },
  },
  variants: { flags: '--variants', help: 'and others that reach the same end by different means' },
  watch: {
    flags: '--watch',
    help: 'grade again whenever the file is saved, until Ctrl-C',
    conflicts: ['json', 'all'],
  },
  workload: { flags: '-w, --workload <name>', help: 'what the program is for', choices: [...workloadNames] },
  writes: { flags: '--writes <n>', help: 'how many writes each client makes', integer: { min: 1, max: 9 } },
}
