/** The glyphs used by all views. Each is one column wide unless noted. */
export type Symbols = typeof unicodeSymbols

/** A cross would claim a failure. */
export const noVerdictGlyph = '?'

export const unicodeSymbols = {
  passed: '✓',
  failed: '✗',
  star: '★',
  noStar: '☆',
  /** A solved challenge. */
  challenge: '⚑',
  skipped: '–',
  /** Placeholder for a missing value or an unfinished item. */
  empty: '·',
  pointer: '▸',
  bullet: '•',
  /** Marks a source line that ran. */
  executed: '▌',
  /** Omitted lines of code. */
  gap: '┆',
  /** Includes the surrounding spaces. */
  separator: ' · ',
  rule: '─',
  /** A limit on a chart, or the path of a message in flight. */
  dashed: '╌',
  /** From lightest to darkest. */
  shades: ['·', '░', '▒', '▓', '█'],
  /** Bar heights, from lowest to a full cell. */
  levels: ['▁', '▂', '▃', '▄', '▅', '▆', '▇', '█'],
  /** Bar lengths, from shortest to a full cell. An empty array disables bars in tables. */
  lengths: ['▏', '▎', '▍', '▌', '▋', '▊', '▉', '█'],
  /** Fills an interval on a timeline. An empty string disables timelines. */
  span: '━',
  axis: { vertical: '│', corner: '└', cross: '┼', horizontal: '─' },
  bar: { done: '█', left: '░' },
  arrows: { up: '↑', down: '↓', left: '←', right: '→' },
  /** Each glyph has one meaning, so pictures work without color. A node that lacks a value is `empty`, and a wrong one `failed`. */
  network: {
    /** A client wrote the value at this node. */
    origin: '◆',
    present: '●',
    /** The node has something other than the expected state, but still has time. */
    stale: '○',
    down: '†',
    paused: '‖',
    /** A member that a failure detector suspects. */
    suspect: '?',
    /** Edge strokes, as [horizontal, vertical]. */
    used: ['─', '│'] as [string, string],
    heavy: ['━', '┃'] as [string, string],
    /** A dropped message. */
    lost: '×',
    partition: '░',
    /**
     * Where lines meet. The index has a base-3 digit for each arm (none, light or heavy), from the lowest: up, right,
     * down and left.
     */
    junctions: ' ╵╹╶╰┖╺┕┗╷│╿╭├┞┍┝┡╻╽┃┎┟┠┏┢┣╴╯┚─┴┸╼┶┺╮┤┦┬┼╀┮┾╄┒┧┨┰╁╂┲╆╊╸┙┛╾┵┹━┷┻┑┥┩┭┽╃┯┿╇┓┪┫┱╅╉┳╈╋',
    /** The end of a link on which a value arrived. */
    arrivals: { left: '◀', right: '▶' },
  },
  play: '▶',
  spinner: ['◐', '◓', '◑', '◒'],
  /** May be wider than one column. */
  ellipsis: '…',
  /** May be wider than one column. */
  plusMinus: '±',
}

export const asciiSymbols: Symbols = {
  passed: '+',
  failed: 'x',
  star: '*',
  noStar: 'o',
  challenge: 'C',
  skipped: '-',
  empty: '.',
  pointer: '>',
  bullet: '*',
  executed: '|',
  gap: ':',
  separator: ' - ',
  rule: '-',
  dashed: '.',
  shades: ['.', ':', '=', '%', '#'],
  levels: ['_', '.', ':', '-', '=', '+', '%', '#'],
  lengths: ['-', '='],
  span: '=',
  axis: { vertical: '|', corner: '+', cross: '+', horizontal: '-' },
  bar: { done: '#', left: '.' },
  arrows: { up: '^', down: 'v', left: '<', right: '>' },
  network: {
    origin: '@',
    present: '#',
    stale: '$',
    down: 'D',
    paused: 'P',
    suspect: '?',
    used: ['-', '|'],
    heavy: ['=', 'H'],
    lost: '~',
    partition: '/',
    junctions: '+'.repeat(3 ** 4),
    arrivals: { left: '<', right: '>' },
  },
  play: '>',
  spinner: ['|', '/', '-', '\\'],
  ellipsis: '...',
  plusMinus: '+/-',
}

/** Omits decorative glyphs and spells out the meaningful ones. */
export const screenReaderSymbols: Symbols = {
  ...asciiSymbols,
  passed: '',
  failed: '',
  noStar: '',
  skipped: '',
  star: 'star',
  pointer: '',
  bullet: '-',
  executed: ' ran',
  separator: ', ',
  rule: '',
  empty: '-',
  lengths: [],
  span: '',
  arrows: { up: 'up arrow', down: 'down arrow', left: 'left arrow', right: 'right arrow' },
  play: '',
  spinner: [''],
}

/** Uses Unicode unless the terminal or locale doesn't support it. */
export function detectSymbols(env: { readonly [name: string]: string | undefined }): Symbols {
  if (env.TERM === 'dumb' || env.TERM === 'linux') return asciiSymbols
  const locale = env.LC_ALL || env.LC_CTYPE || env.LANG
  return locale === undefined || /utf-?8/i.test(locale) ? unicodeSymbols : asciiSymbols
}
