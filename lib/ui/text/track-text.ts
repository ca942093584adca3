import type { Track } from '../../course/track/load.ts'
import { isOptional, type Task } from '../../course/track/task.ts'
import type { Tone } from './paint.ts'
import type { RenderOptions } from './render-options.ts'
import { fitsOnOneLine, justifySimple, wrapIndentedSimple } from './simple-line.ts'
import type { Symbols } from './symbols.ts'

/** How far a learner is with a task. */
export type TaskStatus = 'new' | 'started' | 'passed'

/** A task of the list, and how far the learner is with it. */
export type TrackEntry = { task: Task; status: TaskStatus; stars: number }

/** The whole track as lines of text: each subtrack, its tasks, and how many are passed. */
export function renderTrack(
  { subtracks }: Pick<Track, 'subtracks'>,
  entries: TrackEntry[],
  pen: RenderOptions,
): string[] {
  const lines = subtracks.flatMap(({ number, title }) => {
    const own = entries.filter(({ task }) => task.subtrack.number === number)
    if (own.length === 0) return []
    const heading = wrapIndentedSimple(`${number} `, title, pen.width).map((line) => pen.paint('title', line))
    return [...heading, ...own.flatMap((entry) => taskLines(entry, pen)), '']
  })
  return [...lines, ...wrapIndentedSimple('', formatTrackSummary(entries), pen.width)]
}

/** A task on one line of the given width. A long title gives way at its end; where there is little room, to the slug. */
export function renderTaskLine(entry: TrackEntry, pen: RenderOptions): string {
  const partsOf = pen.width < enoughForTitles ? narrowParts : parts
  const { left, right } = partsOf(entry, pen)
  return justifySimple(left, right, pen.width, pen.symbols.ellipsis)
}

/** "3 of 19 tasks passed, 2 stars." */
export function formatTrackSummary(all: TrackEntry[]): string {
  const entries = excludeOptionalTasks(all)
  const passed = entries.filter(({ status }) => status === 'passed').length
  const stars = entries.reduce((sum, entry) => sum + entry.stars, 0)
  const won = stars === 0 ? '' : `, ${stars} star${stars === 1 ? '' : 's'}`
  return `${passed} of ${entries.length} tasks passed${won}.`
}

/** What counts: the entries without the optional ones. */
export function excludeOptionalTasks(entries: TrackEntry[]): TrackEntry[] {
  return entries.filter(({ task }) => !isOptional(task))
}

function taskLines(entry: TrackEntry, pen: RenderOptions): string[] {
  const { left, right, indent } = parts(entry, pen)
  if (fitsOnOneLine(left, right, pen.width)) return [renderTaskLine(entry, pen)]
  const title = wrapIndentedSimple(left.slice(0, indent), left.slice(indent), pen.width)
  return [...title, ' '.repeat(indent) + right]
}

function parts({ task, status, stars }: TrackEntry, { paint, symbols }: RenderOptions) {
  const { word, sign, tone } = statusOf(status, symbols)
  const start = `  ${sign} ${task.number} `
  const won = stars > 0 ? ` ${paint('gold', symbols.star.repeat(stars))}` : ''
  return {
    left: start + task.title,
    right: `${task.level}${symbols.separator}${paint(tone, word)}${won}`,
    indent: start.length,
  }
}

function narrowParts({ task, status, stars }: TrackEntry, { paint, symbols }: RenderOptions) {
  const { word, sign, tone } = statusOf(status, symbols)
  const left = `  ${sign} ${task.number} ${task.slug}`
  const won = stars > 0 ? ` ${paint('gold', symbols.star.repeat(stars))}` : ''
  return { left, right: `${paint(tone, word)}${won}` }
}

function statusOf(status: TaskStatus, symbols: Symbols): { word: string; sign: string; tone: Tone } {
  switch (status) {
    case 'new':
      return { word: 'new', sign: ' ', tone: 'strong' }
    case 'started':
      return { word: 'started', sign: symbols.empty, tone: 'warn' }
    case 'passed':
      return { word: 'passed', sign: symbols.passed, tone: 'good' }
  }
}

const enoughForTitles = 64
