import { topologyNames, workloadNames } from '../workload/settings.ts'

/** An option means the same wherever it is allowed. */
export type Options = {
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

export type OptionName = keyof Options

export type OptionData = {
  flags: string
  help: string
  /** Present on an option whose value is a whole number. */
  whole?: { from: number; to: number; or?: string }
  /** Present on an option whose value is a chance. */
  chance?: true
  /** Present on an option whose value is one of these words. */
  words?: string[]
  conflicts?: OptionName[]
}

/** The runs of one grading have seeds of their own, counted from its seed times 1,000, and those must stay exact. */
const largestSeed = 999_999_999_999

/** As many as the formulas have been tried with, times a thousand. */
const mostNodes = 1_000_000_000

export const optionData: { [name in OptionName]: OptionData } = {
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
    whole: { from: 1, to: 8 },
  },
  concurrency: {
    flags: '--concurrency <n>',
    help: 'how many clients there are, or so many for each node, as in 4n',
  },
  crashed: {
    flags: '--crashed <n>',
    help: 'how many nodes are down; they are still picked, and never answer',
    whole: { from: 0, to: mostNodes },
  },
  duplicate: { flags: '--duplicate <p>', help: 'the chance of each message to come twice', chance: true },
  fanout: {
    flags: '--fanout <k>',
    help: 'how many others a node picks in a round',
    whole: { from: 0, to: mostNodes },
  },
  faults: {
    flags: '--faults <n>',
    help: 'how many things may go wrong in one schedule',
    whole: { from: 0, to: 5 },
  },
  file: {
    flags: '--file <program>',
    help: 'a program anywhere, .ts, .js or .go, instead of the one in the workspace',
  },
  guess: {
    flags: '--guess <k>',
    help: 'the K that 1,000 nodes need, as you guess; the answer has two pictures',
    whole: { from: 1, to: mostNodes },
    conflicts: [
      ...(['nodes', 'target', 'rounds', 'loss', 'crashed', 'model', 'solve', 'fanout'] as const),
      ...(['trials', 'seed', 'json'] as const),
    ],
  },
  inline: { flags: '--inline', help: 'draw below the prompt, so that what was shown stays there' },
  latency: {
    flags: '--latency <ms>',
    help: 'how long a message between nodes takes, on average',
    whole: { from: 0, to: 60_000 },
  },
  latencyDist: {
    flags: '--latency-dist <name>',
    help: 'how that varies',
    words: ['constant', 'uniform', 'exponential'],
  },
  install: { flags: '--install', help: 'put it where the shell reads it', conflicts: ['uninstall'] },
  json: { flags: '--json', help: 'print JSON for a program to read' },
  k: {
    flags: '--k <k>',
    help: 'when a node loses interest in a rumor: the counter, or 1/k for the coin',
    whole: { from: 1, to: 1000 },
  },
  level: {
    flags: '--level <n>',
    help: 'which hint: the higher, the more it tells',
    whole: { from: 1, to: 99 },
  },
  logStderr: { flags: '--log-stderr', help: 'print the first lines that nodes wrote to standard error' },
  loss: { flags: '--loss <p>', help: 'the chance of each message to be lost', chance: true },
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
    whole: { from: 1, to: 3600 },
  },
  nodeCount: { flags: '--node-count <n>', help: 'how many nodes there are', whole: { from: 1, to: 200 } },
  nodes: {
    flags: '--nodes <n>',
    help: 'how many nodes there are, the source and the crashed included',
    whole: { from: 1, to: mostNodes },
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
    whole: { from: 2, to: 5 },
  },
  report: { flags: '--report <folder>', help: 'where pages, tables and what was graded are put' },
  rate: {
    flags: '--rate <n>',
    help: 'how many requests clients make in a second, all together',
    whole: { from: 1, to: 10_000 },
  },
  real: { flags: '--real', help: 'run a program in Go or JavaScript in real time, without the sandbox' },
  reporter: {
    flags: '--reporter <format>',
    help: 'print it for the tools of a pipeline',
    words: ['junit', 'tap', 'github'],
    conflicts: ['json', 'watch'],
  },
  reproduce: { flags: '--reproduce <paper>', help: 'the tables of a paper beside ours', words: ['demers'] },
  rounds: {
    flags: '--rounds <n>',
    help: 'how many rounds there are, or inf: until nobody sends any more',
    whole: { from: 1, to: 1000, or: 'inf' },
  },
  run: { flags: '--run', help: 'grade the program that makes it, and show what the grader says' },
  seconds: {
    flags: '--seconds <n>',
    help: 'how long to search',
    whole: { from: 1, to: 86_400 },
  },
  seed: {
    flags: '--seed <n>',
    help: 'throw other dice; the same seed gives the same runs',
    whole: { from: 0, to: largestSeed },
  },
  seeds: {
    flags: '--seeds <n>',
    help: 'how many fresh seeds to prove each program with',
    whole: { from: 1, to: 100_000 },
  },
  shard: { flags: '--shard <i/n>', help: 'the part i of n alone, such as 3/8; merge puts them together' },
  skew: {
    flags: '--skew <ms>',
    help: 'how far the clock of the last replica they write to is ahead',
    whole: { from: 0, to: 60_000 },
  },
  solve: { flags: '--solve <what>', help: 'what to look for', words: ['fanout', 'rounds'] },
  spoil: { flags: '--spoil', help: 'show it although you have not passed' },
  target: {
    flags: '--target <p>',
    help: 'the chance wanted that every live node gets the message',
    chance: true,
  },
  task: { flags: '--task <task>', help: 'one task alone' },
  tasks: { flags: '--task <task...>', help: 'these tasks; otherwise those that files are named after' },
  timeLimit: {
    flags: '--time-limit <s>',
    help: 'for how long clients make requests',
    whole: { from: 1, to: 3600 },
  },
  topology: { flags: '--topology <name>', help: 'who is whose neighbour', words: [...topologyNames] },
  trials: {
    flags: '--trials <n>',
    help: 'how many simulated runs to hold against the result',
    whole: { from: 1, to: 10_000_000 },
  },
  uninstall: { flags: '--uninstall', help: 'take back what --install did' },
  values: {
    flags: '--values <n>',
    help: 'how many requests clients make',
    whole: { from: 1, to: 9 },
  },
  variants: { flags: '--variants', help: 'and others that reach the same end by different means' },
  watch: {
    flags: '--watch',
    help: 'grade again whenever the file is saved, until Ctrl-C',
    conflicts: ['json', 'all'],
  },
  workload: { flags: '-w, --workload <name>', help: 'what the program is for', words: [...workloadNames] },
  writes: { flags: '--writes <n>', help: 'how many writes each client makes', whole: { from: 1, to: 9 } },
}
