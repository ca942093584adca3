import { groupBy, maxBy, sum } from '../../common/collections.ts'
import type { CodeLine, CodeStep } from '../../runtime/program/code-recording.ts'
import { startupLabel, timerLabel } from '../../simulator/trace/event.ts'
import type { Run } from '../checks/run.ts'
import type { CheckResult } from '../report/report.ts'
import type {
  HistoryChange,
  HistoryTrigger,
  VariableEdit,
  VariableHistoryEntry,
} from '../report/variable-history.ts'
import { createEditScorer, listInvolvedNodes } from './edit-relevance.ts'
import { listVariableEdits, type RecordedEdit } from './variable-edits.ts'

const maxChanges = 6
const maxMembers = 3
const maxValueLength = 100
/** Beyond these sizes, selecting would noticeably delay the report. */
const maxRecordedChanges = 20_000
const maxChangesPerStep = 1000
/** A variable that's already shown has less to add. */
const repeatPenalty = 1.5

/** A few changes to the variables of the nodes in a failure's steps, up to the failure, in execution order. */
export function selectVariableHistory(
  check: CheckResult,
  run: Run,
  codeSteps: CodeStep[],
  toSource: (line: CodeLine) => CodeLine,
): VariableHistoryEntry[] {
  const nodes = listInvolvedNodes(check)
  const until = Math.max(check.at ?? 0, ...(check.steps ?? []).map(({ at }) => at))
  const steps = codeSteps.filter(({ node, at }) => nodes.includes(node) && at <= until)
  const sizes = steps.map(({ changes }) => changes.length)
  if (sum(sizes) > maxRecordedChanges || sizes.some((size) => size > maxChangesPerStep)) return []
  const edits = listVariableEdits(steps)
  const { score, isAboutFailure } = createEditScorer(check, run, edits)
  const ranks = rankEdits(edits, score)
  const selected = edits.filter((edit) => ranks.has(edit))
  return [...groupBy(selected, ({ step }) => step)].map(([step, group]) => {
    const trigger = findTrigger(step, run)
    const getPosition = ({ line }: RecordedEdit) =>
      step.lines.findIndex((ran) => ran.file === line?.file && ran.line === line.line)
    const changes = group
      .toSorted((a, b) => getPosition(a) - getPosition(b))
      .map(
        (recorded): HistoryChange => ({
          ...abbreviate(recorded.edit, isAboutFailure),
          ...(recorded.line && { source: toSource(recorded.line) }),
          rank: ranks.get(recorded) as number,
        }),
      )
    return { at: step.at, node: step.node, ...(trigger && { trigger }), changes }
  })
}

/**
 * Picks the best edits one by one. An edit that was overwritten shares its rank with the last edit of the same place.
 * Otherwise "added n2 to busy" would suggest that n2 was still there when the run failed.
 */
function rankEdits(edits: RecordedEdit[], score: (edit: RecordedEdit) => number): Map<RecordedEdit, number> {
  const scores = new Map(edits.map((edit) => [edit, score(edit)]))
  const ranks = new Map<RecordedEdit, number>()
  const getWorth = (candidate: RecordedEdit) => {
    const repeats = [...ranks.keys()].filter(({ edit }) => edit.path[0] === candidate.edit.path[0])
    return (scores.get(candidate) ?? 0) - repeatPenalty * repeats.length
  }
  let rank = 0
  for (let attempt = 0; attempt < 4 * maxChanges && ranks.size < maxChanges; attempt++) {
    const best = maxBy([...scores.keys()].reverse(), getWorth)
    if (best === undefined || getWorth(best) <= 0) break
    const group = listWithOverwrites(best, edits).filter((edit) => !ranks.has(edit))
    scores.delete(best)
    // The observer's read may have made a change in a `mixed` step, so its time and trigger are unknown.
    const isDated = group.every(({ step }) => step.end?.accuracy !== 'mixed')
    if (group.length === 0 || !isDated || ranks.size + group.length > maxChanges) continue
    rank++
    for (const edit of group) ranks.set(edit, rank)
  }
  return ranks
}

/** Stops early once the group is too large to show. */
function listWithOverwrites(first: RecordedEdit, edits: RecordedEdit[]): RecordedEdit[] {
  const group = new Set([first])
  for (const earlier of group) {
    const later = edits
      .slice(edits.indexOf(earlier))
      .filter(
        ({ step, edit }) =>
          step !== earlier.step && step.node === earlier.step.node && overlaps(edit, earlier.edit),
      )
      .reverse()
    const lasts: RecordedEdit[] = []
    for (const recorded of later) {
      if (lasts.some(({ edit }) => supersedes(edit, recorded.edit))) continue
      lasts.push(recorded)
      group.add(recorded)
      if (group.size > maxChanges) return [...group]
    }
  }
  return [...group]
}

const startsWith = (path: string[], prefix: string[]) => prefix.every((key, depth) => path[depth] === key)

function overlaps(a: VariableEdit, b: VariableEdit): boolean {
  if (!startsWith(a.path, b.path) && !startsWith(b.path, a.path)) return false
  if (a.kind === 'value' || b.kind === 'value' || a.path.length !== b.path.length) return true
  return a.members.some((member) => b.members.includes(member))
}

function supersedes(later: VariableEdit, earlier: VariableEdit): boolean {
  if (!startsWith(earlier.path, later.path)) return false
  if (later.kind === 'value') return true
  if (earlier.kind === 'value' || earlier.path.length !== later.path.length) return false
  return earlier.members.every((member) => later.members.includes(member))
}

function findTrigger({ node, activity, eventId = -1 }: CodeStep, run: Run): HistoryTrigger | undefined {
  if (activity === timerLabel) return { kind: 'timer' }
  const event = run.trace.events[eventId]
  if (activity === startupLabel)
    return event?.kind === 'start' && event.isRestart ? { kind: 'restart' } : undefined
  if (event?.kind !== 'deliver' || event.dest !== node) return undefined
  return { kind: 'message', type: run.messageOf(event).event.body.type, from: event.src, eventId }
}

function abbreviate(edit: VariableEdit, isAboutFailure: (text: string) => boolean): VariableEdit {
  const shorten = (text: string) =>
    text.length > maxValueLength ? `${text.slice(0, maxValueLength)}…` : text
  if (edit.kind === 'value')
    return {
      ...edit,
      ...(edit.from && { from: shorten(edit.from) }),
      ...(edit.to && { to: shorten(edit.to) }),
    }
  // A complete list keeps its order, which may be what explains the failure.
  if (edit.members.length <= maxMembers) return { ...edit, members: edit.members.map(shorten) }
  const members = edit.members.toSorted((a, b) => Number(isAboutFailure(b)) - Number(isAboutFailure(a)))
  return { ...edit, members: members.slice(0, maxMembers).map(shorten) }
}
