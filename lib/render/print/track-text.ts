import { type Language, languageNames } from '../../common/language.ts'
import type { Track } from '../../course/track/load.ts'
import { isOptional, type Task } from '../../course/track/task.ts'
import type { Setback } from '../../course/workspace/progress.ts'
import type { Tone } from '../format/paint.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { fitsOnOneLine, justifySimple, wrapIndentedSimple } from '../format/simple-line.ts'
import { noVerdictGlyph, type Symbols } from '../format/symbols.ts'

type TaskStatus = 'new' | 'started' | 'passed'

export type TrackEntry = {
  task: Task
  status: TaskStatus
  setback?: Setback | undefined
  isPartial?: boolean | undefined
  /** The language of the result, if the workspace has both. */
  language?: Language | undefined
  stars: number
  /** The slugs of the solved challenges. */
  challenges?: string[] | undefined
}

export function renderTrack(
  { subtracks }: Pick<Track, 'subtracks'>,
  entries: TrackEntry[],
  style: RenderOptions,
): string[] {
  const lines = subtracks.flatMap(({ number, title }) => {
    const tasks = entries.filter(({ task }) => task.subtrack.number === number)
    if (tasks.length === 0) return []
    const heading = wrapIndentedSimple(`${number} `, title, style.width).map((line) =>
      style.paint('title', line),
    )
    return [...heading, ...tasks.flatMap((entry) => renderWrappedTask(entry, style)), '']
  })
  return [...lines, ...wrapIndentedSimple('', formatTrackSummary(entries), style.width)]
}

/** Truncates a long title. Narrow terminals show the slug instead. */
export function renderTaskLine(entry: TrackEntry, style: RenderOptions): string {
  const { left, right } = formatTaskParts(entry, style, style.width < minWidthForTitles)
  return justifySimple(left, right, style.width, style.symbols.ellipsis)
}

/** "3 of 19 tasks passed, 2 stars." */
export function formatTrackSummary(all: TrackEntry[]): string {
  const entries = excludeOptionalTasks(all)
  const passed = entries.filter(({ status }) => status === 'passed').length
  const stars = entries.reduce((sum, entry) => sum + entry.stars, 0)
  const starSuffix = stars === 0 ? '' : `, ${stars} star${stars === 1 ? '' : 's'}`
  return `${passed} of ${entries.length} tasks passed${starSuffix}.`
}

export function excludeOptionalTasks(entries: TrackEntry[]): TrackEntry[] {
  return entries.filter(({ task }) => !isOptional(task))
}

function renderWrappedTask(entry: TrackEntry, style: RenderOptions): string[] {
  const { left, right, indent } = formatTaskParts(entry, style)
  if (fitsOnOneLine(left, right, style.width)) return [renderTaskLine(entry, style)]
  const title = wrapIndentedSimple(left.slice(0, indent), left.slice(indent), style.width)
  return [...title, ' '.repeat(indent) + right]
}

function formatTaskParts(entry: TrackEntry, { paint, symbols }: RenderOptions, isNarrow = false) {
  const { task } = entry
  const { label, glyph, tone } = getStatusBadge(entry, symbols)
  const start = `  ${glyph} ${task.number} `
  const progress = paint(tone, label) + formatAwards(entry, { paint, symbols })
  return {
    left: start + (isNarrow ? task.slug : task.title),
    right: isNarrow ? progress : task.level + symbols.separator + progress,
    indent: start.length,
  }
}

/** A task's stars and solved challenges. Each group starts with a space. */
export function formatAwards(
  { stars, challenges = [] }: TrackEntry,
  { paint, symbols }: Pick<RenderOptions, 'paint' | 'symbols'>,
): string {
  const starBadge = stars > 0 ? ` ${paint('star', symbols.star.repeat(stars))}` : ''
  const flags = symbols.challenge.repeat(challenges.length)
  return flags === '' ? starBadge : `${starBadge} ${paint('accent', flags)}`
}

/** The glyph and the tone follow the latest attempt. The label also mentions an earlier pass. */
export function getStatusBadge(
  { status, setback, isPartial, language }: Pick<TrackEntry, 'status' | 'setback' | 'isPartial' | 'language'>,
  symbols: Symbols,
): { label: string; glyph: string; tone: Tone } {
  const history = status === 'passed' ? 'passed, then ' : ''
  const suffix = language ? ` (${languageNames[language]})` : ''
  if (setback === 'failed') return { label: `${history}failed${suffix}`, glyph: symbols.failed, tone: 'bad' }
  if (setback === 'inconclusive')
    return { label: `${history}no verdict${suffix}`, glyph: noVerdictGlyph, tone: 'warn' }
  switch (status) {
    case 'new':
      return { label: 'new', glyph: ' ', tone: 'strong' }
    case 'started':
      return { label: 'started', glyph: symbols.empty, tone: 'warn' }
    case 'passed':
      return {
        label: `passed${suffix}${isPartial ? ', partly checked' : ''}`,
        glyph: symbols.passed,
        tone: 'good',
      }
  }
}

const minWidthForTitles = 64
