/** A key by name: "up", "enter", "esc", "space", "ctrl-c", or the character itself. */
export type KeyName = string

/**
 * Every key and its one meaning, in the order of the help. A binding names an entry here, never a key.
 * The first key of a pair goes backward.
 */
export const keyTable = {
  open: { keys: ['enter'], help: 'Continue, open or confirm' },
  back: { keys: ['esc'], help: 'Go back or close' },
  tab: { keys: ['shift-tab', 'tab'], help: 'Previous or next tab' },
  move: { keys: ['up', 'down'], help: 'Select or scroll' },
  step: { keys: ['left', 'right'], help: 'Step back or forward' },
  page: { keys: ['page-up', 'page-down'], help: 'Scroll by a page' },
  ends: { keys: ['home', 'end'], help: 'Go to the first or last' },
  play: { keys: ['space'], help: 'Play or pause' },
  editText: {
    keys: ['backspace', 'delete', ...[...'abdefkuw'].map((letter) => `ctrl-${letter}`)],
    help: 'Edit the text',
  },
  edit: { keys: ['e'], help: 'Edit your program' },
  language: { keys: ['L'], help: 'Switch to Go or TypeScript' },
  grade: { keys: ['g'], help: 'Grade your program' },
  races: { keys: ['R'], help: 'Check for races (no sandbox)' },
  hint: { keys: ['h'], help: 'Show a hint' },
  nextTask: { keys: ['n'], help: 'Open the next task' },
  nextValue: { keys: ['v'], help: 'Select the next value' },
  nextFailure: { keys: [']'], help: 'Show the next failure' },
  zoom: { keys: ['z'], help: 'Show the code full screen' },
  study: { keys: ['s'], help: 'Open the study material' },
  mistakes: { keys: ['m'], help: 'Study common mistakes' },
  tick: { keys: ['1', '2', '3', '4'], help: 'Tick a key point' },
  answer: { keys: ['o'], help: 'Open our solution' },
  playground: { keys: ['p'], help: 'Open the playground' },
  fanout: { keys: ['f'], help: 'Calculate a fanout' },
  lostWrite: { keys: ['l'], help: 'Watch a lost write' },
  compare: { keys: ['c'], help: 'Compare designs' },
  traffic: { keys: ['t'], help: 'Start or stop traffic' },
  partition: { keys: ['b'], help: 'Partition or heal' },
  crash: { keys: ['x'], help: 'Crash or restart a node' },
  drop: { keys: ['d'], help: 'Drop a message' },
  skew: { keys: ['@'], help: 'Change a clock' },
  challenge: { keys: ['a'], help: 'Try a challenge' },
  watch: { keys: ['w'], help: 'Watch the propagation table' },
  rewind: { keys: ['r'], help: 'Rewind 1 s' },
  search: { keys: ['/'], help: 'Search' },
  actions: { keys: [':'], help: 'Search all actions' },
  help: { keys: ['?'], help: 'Show this help' },
  quit: { keys: ['q'], help: 'Quit' },
} satisfies Record<string, { keys: KeyName[]; help: string }>

/** As in Vim, these letters stand for the keys of `move`, except in a text field. */
export const moveAliases = new Map<KeyName, KeyName>([
  ['k', 'up'],
  ['j', 'down'],
])

export type KeyMeaning = keyof typeof keyTable
