/** The signs that the views draw with. Each is one column wide unless it says otherwise. */
export type Symbols = {
  passed: string
  failed: string
  star: string
  noStar: string
  skipped: string
  /** Not known, not reached, not begun. */
  empty: string
  /** Learned a moment ago. */
  fresh: string
  pointer: string
  bullet: string
  /** Between the parts of a line, with its spaces. */
  separator: string
  rule: string
  /** How much: from none to all, in equal steps. */
  shades: readonly string[]
  /** How high: from the lowest to the whole height of a line. */
  levels: readonly string[]
  /** A stretch of time in which something was so; empty where that cannot be drawn. */
  span: string
  axis: { vertical: string; corner: string; horizontal: string }
  bar: { done: string; left: string }
  arrows: { up: string; down: string; left: string; right: string }
  network: NetworkSymbols
  play: string
  /** Turns while something is going on. */
  spinner: readonly string[]
  pause: string
  /** May be wider than one column. */
  ellipsis: string
}

/** How a cluster is drawn: every state of a node and of an edge has a shape of its own, which colour only repeats. */
type NetworkSymbols = {
  /** A node that had the value from a client, one that just learned it, that knows it, that still will. */
  origin: string
  fresh: string
  knows: string
  waits: string
  /** One that never learns it in this run, that knew it and no longer does, that is down, that stands still. */
  never: string
  forgot: string
  down: string
  still: string
  /** Edges across and down: idle, used, and where the value should have gone and did not. */
  idle: readonly [string, string]
  used: readonly [string, string]
  missing: readonly [string, string]
  /** In the middle of an edge: nothing was sent, the message was lost, a partition cuts it, there is no such edge. */
  unsent: string
  lost: string
  cut: string
  stray: string
  /** Where a line leaves a row and comes back to it, to pass below the nodes in between. */
  detour: readonly [string, string]
  /** A message under way: up, down, left, right. */
  arrowheads: { up: string; down: string; left: string; right: string }
  /** Where slanting lines are drawn in dots, eight to a character, the first of these; empty where they cannot be. */
  brailleBase: string
}

export const unicodeSymbols: Symbols = {
  passed: '✓',
  failed: '✗',
  star: '★',
  noStar: '☆',
  skipped: '–',
  empty: '·',
  fresh: '*',
  pointer: '▸',
  bullet: '•',
  separator: ' · ',
  rule: '─',
  shades: ['·', '░', '▒', '▓', '█'],
  levels: ['▁', '▂', '▃', '▄', '▅', '▆', '▇', '█'],
  span: '━',
  axis: { vertical: '│', corner: '└', horizontal: '─' },
  bar: { done: '█', left: '░' },
  arrows: { up: '↑', down: '↓', left: '←', right: '→' },
  network: {
    ...{ origin: '◆', fresh: '◉', knows: '●', waits: '○' },
    ...{ never: '⊘', forgot: '◌', down: '✖', still: '‖' },
    ...{ idle: ['─', '│'], used: ['━', '┃'], missing: ['╌', '┆'] },
    ...{ unsent: '∅', lost: '×', cut: '╳', stray: '≠', detour: ['╰', '╯'] },
    ...{ arrowheads: { up: '▴', down: '▾', left: '◂', right: '▸' }, brailleBase: '\u2800' },
  },
  play: '▶',
  spinner: ['◐', '◓', '◑', '◒'],
  pause: '‖',
  ellipsis: '…',
}

export const asciiSymbols: Symbols = {
  passed: '+',
  failed: 'x',
  star: '*',
  noStar: 'o',
  skipped: '-',
  empty: '.',
  fresh: '*',
  pointer: '>',
  bullet: '*',
  separator: ' - ',
  rule: '-',
  shades: ['.', ':', '=', '%', '#'],
  levels: ['_', '.', ':', '-', '=', '+', '%', '#'],
  span: '=',
  axis: { vertical: '|', corner: '+', horizontal: '-' },
  bar: { done: '#', left: '.' },
  arrows: { up: '^', down: 'v', left: '<', right: '>' },
  network: {
    ...{ origin: '@', fresh: '*', knows: '#', waits: 'o' },
    ...{ never: '!', forgot: '?', down: 'x', still: '=' },
    ...{ idle: ['-', '|'], used: ['=', 'H'], missing: ['.', ':'] },
    ...{ unsent: '0', lost: '~', cut: '/', stray: '%', detour: ['\\', '/'] },
    ...{ arrowheads: { up: '^', down: 'v', left: '<', right: '>' }, brailleBase: '' },
  },
  play: '>',
  spinner: ['|', '/', '-', '\\'],
  pause: '=',
  ellipsis: '...',
}

/** For text that is read out: signs that only repeat a word are left out, and what has a name is called by it. */
export const screenReaderSymbols: Symbols = {
  ...asciiSymbols,
  ...{
    passed: '',
    failed: '',
    noStar: '',
    skipped: '',
    star: 'star',
    pointer: '',
    bullet: '-',
    separator: ', ',
  },
  rule: '',
  empty: '-',
  fresh: ' new',
  span: '',
  arrows: { up: 'up arrow', down: 'down arrow', left: 'left arrow', right: 'right arrow' },
  ...{ play: '', pause: '', spinner: [''] },
}

/** ASCII where the terminal or its locale says that it knows nothing more; Unicode otherwise. */
export function detectSymbols(env: { readonly [name: string]: string | undefined }): Symbols {
  if (env.TERM === 'dumb' || env.TERM === 'linux') return asciiSymbols
  const locale = env.LC_ALL || env.LC_CTYPE || env.LANG
  return locale === undefined || /utf-?8/i.test(locale) ? unicodeSymbols : asciiSymbols
}
