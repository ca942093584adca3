import type { CliCommand } from './command.ts'
import { protocolCommands } from './protocol-commands.ts'
import { studyCommands } from './study-commands.ts'

/** All commands, in the order the help lists them. */
export const commands: CliCommand[] = [
  {
    name: 'start',
    summary: 'open the track in the terminal',
    examples: [
      { command: 'npx workbench start', description: 'choose a task, write it, grade it' },
      { command: 'npx workbench start --inline', description: 'the same, without an extra screen' },
    ],
    description:
      'Opens the workspace around this folder, or makes ./gossip-workspace, and shows the track; in it `f` opens the fanout calculator, `l` the race of lww-demo step by step, `s` the study material. Without a terminal it prints the list instead.',
    options: ['inline'],
    load: () => import('./commands/start.ts'),
  },
  {
    name: 'list',
    summary: 'list the tasks and how far you are',
    examples: [
      { command: 'npx workbench list', description: 'every task with its state and stars' },
      { command: 'npx workbench list --json', description: 'the same for a program to read' },
    ],
    description: 'Lists the tasks of the track in order, and what you have passed in this workspace.',
    options: ['json'],
    load: () => import('./commands/list.ts'),
  },
  {
    name: 'show',
    arguments: '<task>',
    summary: 'print a task',
    examples: [
      { command: 'npx workbench show 1.1', description: 'what to build, and what is graded' },
      { command: 'npx workbench show 1.1 --all', description: 'with every detail, and why it matters' },
    ],
    description:
      'Prints what a task asks for: the messages of its program, a picture, and the checks. With --all it goes on with what each check enforces, and with where all this is used.',
    options: ['all'],
    load: () => import('./commands/show.ts'),
  },
  {
    name: 'grade',
    arguments: '[task...]',
    summary: 'grade your program, and say why it fails',
    examples: [
      { command: 'npx workbench grade 1.1', description: 'your file in the workspace' },
      { command: 'npx workbench grade 1.1 --watch', description: 'again whenever you save it' },
      { command: 'npx workbench grade 1.1 --file mine.js', description: 'a file anywhere' },
      { command: 'npx workbench grade 1.1 --bin ./node', description: 'any program, in real time' },
      { command: 'npx workbench grade --all --json', description: 'every task, for a script' },
      { command: 'npx workbench grade 1.1 --reporter github', description: 'in a pipeline' },
    ],
    description:
      'Runs your program on simulated clusters, under all scenarios of the task, and says for each check whether it holds or how it fails. With --watch it does so again whenever you save the file, and says first whether the run that failed holds now. Exits with 0 when everything passed, 1 when something failed.',
    options: ['all', 'file', 'bin', 'seed', 'watch', 'json', 'reporter'],
    runsPrograms: true,
    load: () => import('./commands/grade.ts'),
  },
  {
    name: 'hint',
    arguments: '<task>',
    summary: 'show the next hint',
    examples: [
      { command: 'npx workbench hint 1.1', description: 'one about what failed last, or the next' },
      { command: 'npx workbench hint 1.1 --level 2', description: 'a certain one' },
    ],
    description:
      'Shows a hint for a task that you have not seen: first those about the checks that your last attempt failed, then the others in order. The last says nearly all.',
    options: ['level', 'json'],
    load: () => import('./commands/hint.ts'),
  },
  {
    name: 'replay',
    arguments: '<run>',
    summary: 'run a failed run once more',
    examples: [
      { command: 'npx workbench replay 1.1-ring-of-6-s1001', description: 'a run of a report' },
      { command: 'npx workbench replay 1.1-ring-of-6-s1001 --file a.js', description: 'a file anywhere' },
    ],
    description:
      'Puts your program as it is now through a run that a grading kept, judges it, and shows who learned what, when and from whom. With the same program it is the same run, event by event. A run that was not kept is made from its name: task, scenario and seed.',
    options: ['file'],
    load: () => import('./commands/replay.ts'),
  },
  {
    name: 'trace',
    arguments: '<run>',
    summary: 'draw a run, message by message',
    examples: [
      { command: 'npx workbench trace 1.1-ring-of-6-s1001-min', description: 'a run of a report' },
      { command: 'npx workbench trace 1.1-ring-of-6-s1001 --file a.js', description: 'a file anywhere' },
    ],
    description:
      'Draws a run as a space-time diagram: nodes side by side, time downward, an arrow for every message where it arrives or is lost. A run that a grading kept is drawn as it was or, if your program has changed since, as it goes now.',
    options: ['file'],
    load: () => import('./commands/trace.ts'),
  },
  {
    name: 'report',
    arguments: '[run]',
    summary: 'write a page that shows why a program failed',
    examples: [
      { command: 'npx workbench report', description: 'what was graded last' },
      { command: 'npx workbench report 1.1 --out why.html', description: 'the last grading of a task' },
      { command: 'npx workbench report 1.1-ring-of-6-s1001-min', description: 'a run of a report' },
    ],
    description:
      'Writes one HTML file to show to somebody else: the verdict, the explanation, and the run with a slider for its time. The file needs no other and no network. A run is named as for replay, a task by its number; without either it is what you graded last.',
    options: ['out', 'file'],
    load: () => import('./commands/report.ts'),
  },
  {
    name: 'explore',
    arguments: '<task>',
    summary: 'try every schedule of a small cluster',
    examples: [
      { command: 'npx workbench explore 4.1', description: 'your file, for ten seconds' },
      { command: 'npx workbench explore 4.1 --nodes 3 --faults 1', description: 'some sizes alone' },
      { command: 'npx workbench explore 4.1 --file a.js', description: 'a file anywhere' },
    ],
    description:
      'Grading tries some orders of events, this tries all: which message comes first, which is lost, late or doubled, when a node is cut off, when clients ask. It begins with the smallest clusters, and prints either the shortest schedule that breaks your program, as a run that `replay` and `trace` open, or the sizes of which no schedule does. Exits with 0 when it found nothing, 1 when it did.',
    options: ['nodes', 'values', 'faults', 'seconds', 'file', 'json'],
    load: () => import('./commands/explore.ts'),
  },
  {
    name: 'scale',
    arguments: '<task>',
    summary: 'chart how fast crashes are noticed as a group grows',
    examples: [
      { command: 'npx workbench scale 5.1', description: 'your SWIM, with 10 to 200 nodes' },
      { command: 'npx workbench scale 5.1 --nodes 50', description: 'only up to 50, which is quicker' },
    ],
    description:
      'Crashes nodes in groups of growing size, and charts how long your program takes until the first node suspects them and until all do, beside heartbeats to everybody.',
    options: ['nodes', 'seed', 'file', 'json'],
    load: () => import('./commands/scale.ts'),
  },
  {
    name: 'solution',
    arguments: '<task>',
    summary: 'print our solution, once you have passed',
    examples: [
      { command: 'npx workbench solution 1.1', description: 'compare it with yours' },
      { command: 'npx workbench solution 1.1 --spoil', description: 'before you have passed' },
    ],
    description:
      'Prints a program that passes the task. It waits until yours does, unless you ask it not to.',
    options: ['spoil', 'variants'],
    load: () => import('./commands/solution.ts'),
  },
  {
    name: 'reset',
    arguments: '<task>',
    summary: 'put the stub back, keeping a copy of your file',
    examples: [{ command: 'npx workbench reset 1.1', description: 'start the task again' }],
    description:
      'Replaces your file for the task by the stub you began with. What you had is kept beside it as a backup, and so is your progress.',
    options: [],
    load: () => import('./commands/reset.ts'),
  },
  {
    name: 'status',
    summary: 'say where you are and what is next',
    examples: [{ command: 'npx workbench status', description: 'what you have passed, and what to do now' }],
    description: 'Sums up your progress in the workspace around this folder.',
    options: [],
    load: () => import('./commands/status.ts'),
  },
  {
    name: 'fanout',
    summary: 'work out how many others each node must send to',
    examples: [
      { command: 'npx workbench fanout --nodes 25 --target 0.99 --rounds 5', description: 'the fanout' },
      { command: 'npx workbench fanout --nodes 25 --target 0.99 --rounds 5 --json', description: 'as JSON' },
      { command: 'npx workbench fanout --guess 100', description: 'how K grows' },
    ],
    description:
      'Works out, exactly or within a bound that it prints, the smallest fanout with which a message reaches every live node surely enough, and shows what formulas often printed say instead. With --model forever every informed node sends in every round, with once only in the round after it learned. With --solve rounds and a --fanout it looks for the rounds instead.',
    options: [
      'guess',
      ...(['nodes', 'target', 'rounds', 'loss', 'crashed', 'model', 'solve', 'fanout'] as const),
      ...(['trials', 'seed', 'json'] as const),
    ],
    load: () => import('./commands/fanout.ts'),
  },
  {
    name: 'simulate',
    summary: 'watch an epidemic spread through a cluster',
    examples: [
      { command: 'npx workbench simulate --nodes 12', description: 'who told whom' },
      { command: 'npx workbench simulate --nodes 1000000', description: 'the curve' },
      { command: 'npx workbench simulate --nodes 500 --model blind-coin --k 3', description: 'a rumor' },
      { command: 'npx workbench simulate --reproduce demers', description: 'tables of 1987' },
    ],
    description:
      'Spreads a message by push, pull, push-pull or once (each forwards once), or a rumor that nodes lose interest in: feedback-counter, feedback-coin, blind-counter or blind-coin. The same seed gives the same epidemic.',
    options: [
      ...(['nodes', 'model', 'fanout', 'k', 'pull', 'rounds', 'loss', 'crashed'] as const),
      ...(['seed', 'reproduce', 'trials', 'json'] as const),
    ],
    load: () => import('./commands/simulate.ts'),
  },
  ...studyCommands,
  {
    name: 'compare',
    arguments: '[comparison...]',
    summary: 'see what designs cost, side by side',
    examples: [
      { command: 'npx workbench compare', description: 'what can be compared' },
      { command: 'npx workbench compare push-pull', description: 'push, pull, push-pull' },
      { command: 'npx workbench compare spreading --seed 7', description: 'other dice' },
      { command: 'npx workbench compare --all', description: 'all of them, one by one' },
    ],
    description:
      'Runs programs that do the same by different means through the same requests and faults, and prints what each cost and how it bore the faults. Nothing in the tables is written down anywhere: it is measured as you ask, which takes a few seconds for each. There are spreading, push-pull, anti-entropy, forwarding, registry, crdt-sets, lww-vv and seats.',
    options: ['all', 'seed', 'json'],
    load: () => import('./commands/compare.ts'),
  },
  {
    name: 'lww-demo',
    summary: 'watch the last writer win, and lose a write',
    examples: [
      { command: 'npx workbench lww-demo', description: 'two clients, one clock ahead' },
      { command: 'npx workbench lww-demo --clients 4 --skew 0', description: 'clocks that agree' },
      { command: 'npx workbench lww-demo --mine', description: 'on your own 4.3 and 4.4' },
    ],
    description:
      'Clients race on replicas that are cut off from each other. The same requests at the same times go to a store in which the last writer wins and to one with version vectors: side by side, which acknowledged writes survive, which vanish and why. Then it counts, over many runs, how often that happens. `l` in the list of tasks of `npx workbench start` plays the race step by step.',
    options: ['clients', 'writes', 'replicas', 'skew', 'seed', 'trials', 'mine', 'json'],
    load: () => import('./commands/lww-demo.ts'),
  },
  {
    name: 'order',
    summary: 'say which of two events came first, or neither',
    examples: [
      { command: 'npx workbench order', description: 'two events of your own last run' },
      { command: 'npx workbench order --seed 7', description: 'two others' },
    ],
    description:
      'Draws a few moments of the run that your last grading showed, and asks of two events, A and B, whether one came before the other or neither did. What counts is whether a message could have led from one to the other, and not the clock; 4.4 builds on it. Without a terminal it gives the answer at once.',
    options: ['seed'],
    load: () => import('./commands/order.ts'),
  },
  {
    name: 'class',
    arguments: '<folder...>',
    summary: 'grade a whole class',
    examples: [
      { command: 'npx workbench class submissions --task 1.1', description: 'one task of everybody' },
      { command: 'npx workbench class submissions --report out', description: 'all that was handed in' },
      { command: 'npx workbench class submissions --shard 3/8', description: 'on one of eight machines' },
      { command: 'npx workbench class merge out/* --report all', description: 'what they graded, as one' },
    ],
    description:
      "Takes a folder with a folder or a file for each learner, as GitHub Classroom, Moodle and Canvas export them, and grades what is in it. Writes a page for each learner, and a page, a CSV and a JUnit file for you. Interrupted, it goes on where it was when you start it again. Programs are contained as in grade; strangers' code needs a container.",
    options: ['tasks', 'report', 'map', 'shard', 'seed'],
    load: () => import('./commands/class.ts'),
  },
  ...protocolCommands,
  {
    name: 'completion',
    arguments: '[shell]',
    summary: 'let the Tab key finish your commands',
    examples: [
      { command: 'npx workbench completion --install', description: 'for the shell you use' },
      { command: 'npx workbench completion --uninstall', description: 'take that back' },
      { command: 'npx workbench completion zsh', description: 'print the script alone' },
    ],
    description:
      'Teaches bash, zsh or fish the commands, their options, the tasks and the runs that failed. Says which files it changes.',
    options: ['install', 'uninstall'],
    load: () => import('./commands/completion.ts'),
  },
  {
    name: 'doctor',
    summary: 'check that everything the workbench needs is there',
    examples: [
      { command: 'npx workbench doctor', description: 'Node, sandbox, workspace, editor, terminal' },
    ],
    description:
      'Tries out what the workbench depends on, and says what to do about what it finds. Exits with 3 when something that it cannot do without is missing.',
    options: [],
    load: () => import('./commands/doctor.ts'),
  },
]
