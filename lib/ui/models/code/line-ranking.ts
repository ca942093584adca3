import { groupBy } from '../../../common/collections.ts'
import type { CodeLine, CodeStep, ExecutedLine } from '../../../runtime/program/code-recording.ts'
import { startupLabel, timerLabel } from '../../../simulator/trace/event.ts'
import type { OpeningReason } from '../viewer/opening-reason.ts'
import type { RunViewerState } from '../viewer/viewer-state.ts'
import { type CodeView, findLastChange } from './code-view.ts'
import { findFunction } from './enclosing-function.ts'
import { isMisassigned, listCitedHandlers } from './finding.ts'
import { createMentionTest, findChangingLine, isDecision, startsTimer } from './mentions.ts'
import { findFiredTimer } from './timers.ts'
import { listVariables } from './variables.ts'

/** A helper that ran no more lines than this is usually a comparison, and so part of its caller's decision. */
const maxPredicateLines = 2
/** How many of the executed lines just above the cursor come before all others. */
const leadUpLines = 2

/**
 * The lines that explain the step on display, most important first. Each group reads well only as a whole. A line may
 * be in several groups.
 */
export function rankLines(viewer: RunViewerState, view: CodeView): CodeLine[][] {
  const { line: cursor, sources } = view
  const step = view.steps[view.index]
  // Startup runs lines all over the file, so the cursor's surroundings say more.
  if (!step || !cursor || step.activity === startupLabel) return []
  const position = step.lines.findIndex((line) => isSameLine(line, cursor))
  const measureDistance = (line: ExecutedLine) => Math.abs(step.lines.indexOf(line) - position)
  const executed = step.lines.toSorted((a, b) => measureDistance(a) - measureDistance(b))
  const getHeader = ({ file, line }: CodeLine) => ({ file, line: findFunction(view, file, line).first })
  const names = listVariables(view).map(({ name }) => name)
  const effects = [...step.changes, ...step.sends, ...step.caught].flatMap(({ line }) => line ?? [])
  const anchors = [cursor, ...step.lines.slice(0, 1), ...effects]
  const helpers = [...groupBy(executed, (line) => `${line.file}:${getHeader(line).line}`).values()].filter(
    (lines) =>
      lines.length > maxPredicateLines &&
      !lines.some((line) => anchors.some((anchor) => isSameLine(line, anchor))) &&
      !names.some(createMentionTest(sources, { lines })),
  )
  const main = executed.filter((line) => !helpers.some((lines) => lines.includes(line)))
  const { line: start } = getHeader(cursor)
  const leadUp = step.lines.filter(
    ({ file, line }) => file === cursor.file && start <= line && line < cursor.line,
  )
  const decisions = main.filter((line) => isDecision(sources, line))
  const entry = getHeader(step.lines[0] ?? cursor)
  const handler = step.lines.filter((line) => isSameLine(getHeader(line), entry))
  const timer = findFiredTimer(view.steps, step)
  const singles = [
    cursor,
    // A write's timestamp or vector comes from its handler, not from the comparison that follows.
    ...(isMisassigned(view.finding) ? handler : []),
    ...leadUp.slice(-leadUpLines).reverse(),
    // The event's own function decides whether the rest runs at all.
    ...decisions.filter((line) => handler.includes(line)),
    ...leadUp.toReversed(),
    ...decisions,
    getHeader(cursor),
    ...main,
    ...main.map(getHeader),
  ]
  return [
    ...singles.map((line) => [line]),
    // Most timers are set at startup, which says nothing about this event.
    timer?.line && timer.setBy.activity !== startupLabel ? [timer.line] : [],
    listTimerSetup(viewer, view).flatMap((line) => [getHeader(line), line]),
    ...helpers.map((lines) => lines.flatMap((line) => [getHeader(line), line])),
  ]
}

/** For a timer, the lines of the last cited handler, if it started a timer. */
function listTimerSetup(viewer: RunViewerState, { sources, steps, index }: CodeView): CodeLine[] {
  if (steps[index]?.activity !== timerLabel) return []
  const handler = listCitedHandlers(viewer, steps.slice(0, index)).at(-1)
  return handler && startsTimer(sources, handler) ? handler.lines : []
}

/** `writer` made the change. It's absent if the line was found by searching the text, which proves nothing. */
type InputLine = CodeLine & { variable: string; writer?: CodeStep }

/**
 * The lines that last changed the variables that the step read. Those for its conditions and loops come first. If a
 * later reply repeated the step's result, changes up to that reply count, because they may have made the result stale.
 */
export function listInputLines(
  { sources, outlines, steps, index }: CodeView,
  reason?: OpeningReason,
): InputLine[] {
  const step = steps[index]
  if (step === undefined) return []
  const isRead = createMentionTest(sources, step, outlines)
  const decides = createMentionTest(sources, {
    lines: step.lines.filter((line) => isDecision(sources, line)),
  })
  const end =
    reason?.kind === 'reply-source' ? steps.findLastIndex(({ at }) => at <= reason.repliedAt) : index
  return listVariables({ sources, steps, index })
    .filter(({ name }) => isRead(name))
    .sort((a, b) => Number(decides(b.name)) - Number(decides(a.name)))
    .flatMap(({ name: variable }) => {
      const writer = steps[findLastChange({ steps, index: end }, variable)]
      if (writer === undefined || writer === step) return []
      const recorded = writer.changes.find(({ path, line }) => path[0] === variable && line)?.line
      if (recorded) return { ...recorded, variable, writer }
      const line = findChangingLine(sources, writer, variable)
      return line ? { ...line, variable } : []
    })
    .filter((input) => !step.lines.some((line) => isSameLine(line, input)))
}

const isSameLine = (a: CodeLine, b: CodeLine) => a.file === b.file && a.line === b.line
