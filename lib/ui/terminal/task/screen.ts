import type { MarkdownRenderer } from '../../text/markdown.ts'
import { renderTaskOverview } from '../../text/task-overview.ts'
import { formatPath, hardWrap, justify, truncateStart } from '../../text/text.ts'
import { position, type ScreenLayout } from '../layout.ts'
import type { ScreenContext, ScreenView } from '../screen-view.ts'
import type { AppState } from '../state.ts'
import type { TaskState } from './state.ts'

/** One layer of a task's text, and below it the hints seen so far. */
export function taskScreen({ task }: AppState, layout: ScreenLayout, tools: ScreenContext): ScreenView {
  if (task === undefined) return { title: '', aside: '', body: [], info: '' }
  const { level } = task.task
  const { lines } = taskDocument(task, layout, tools)
  return {
    title: `${task.task.number} ${task.task.title}`,
    aside: [level, task.progress.status, ...(task.watching ? ['watching'] : [])].join(
      tools.symbols.separator,
    ),
    body: lines.slice(task.scroll, task.scroll + layout.body),
    info: infoOf(task, lines.length, layout, tools),
  }
}

/** The whole text with its hints, and the line that each hint begins on. */
export function taskDocument(
  task: TaskState,
  { width }: ScreenLayout,
  tools: ScreenContext,
): { lines: string[]; hintsAt: number[] } {
  const { render, paint, symbols, remember } = tools
  if (render === undefined) return { lines: [loading], hintsAt: [] }
  const { text, isDetailed } = task
  const lines = isDetailed
    ? rendered(text.details, render, width, tools)
    : remember([render, text, width], () =>
        renderTaskOverview(text, render, { width, paint, symbols }).flatMap((line) => hardWrap(line, width)),
      )
  return withHints(lines, task, width, tools)
}

/** These lines and the hints seen so far below them, and the line that each hint begins on. */
export function withHints(
  above: string[],
  task: TaskState,
  width: number,
  tools: ScreenContext,
): { lines: string[]; hintsAt: number[] } {
  const lines = [...above]
  const hintsAt = hintLines(task, width, tools).map((hint) => lines.push(...hint) - hint.length + 1)
  return { lines, hintsAt }
}

/** The hints seen so far, each with an empty line before it. */
function hintLines({ hints, progress }: TaskState, width: number, tools: ScreenContext): string[][] {
  const { render, paint } = tools
  if (render === undefined) return []
  const seen = progress.hints.flatMap((level) => hints.filter((hint) => hint.level === level))
  return seen.map(({ level, text }) => {
    const heading = `Hint ${level} of ${hints.length}`
    return ['', ...hardWrap(paint('title', heading), width), '', ...rendered(text, render, width, tools)]
  })
}

function rendered(markdown: string, render: MarkdownRenderer, width: number, tools: ScreenContext): string[] {
  const { paint, symbols, remember } = tools
  return remember([render, markdown, width], () =>
    render(markdown, { width, paint, symbols }).flatMap((line) => hardWrap(line, width)),
  )
}

/** Where the file is, how far the learner is with it, and which part of the text is in view. */
function infoOf(
  task: TaskState,
  count: number,
  { width, body, ruled }: ScreenLayout,
  tools: ScreenContext,
): string {
  const { base, symbols } = tools
  const { attempts, hints } = task.progress
  const progress = [
    `${attempts} ${attempts === 1 ? 'attempt' : 'attempts'}`,
    `hint ${hints.length} of ${task.hints.length}`,
  ]
  const parts = [...(ruled ? progress : []), position(task.scroll, body, count, tools).trim()]
  const right = parts.filter((part) => part !== '').join(symbols.separator)
  const file = truncateStart(formatPath(task.file, base), width - right.length - 2, symbols.ellipsis)
  return justify(file, right, width, symbols.ellipsis)
}

const loading = 'Reading the task…'
