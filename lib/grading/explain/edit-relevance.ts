import { groupBy, sum } from '../../common/collections.ts'
import { isClient, valueKey } from '../../simulator/protocol/message.ts'
import type { Run } from '../checks/run.ts'
import { findCauseStep } from '../checks/steps.ts'
import type { CheckResult } from '../report/report.ts'
import type { RecordedEdit } from './variable-edits.ts'

const maxNodes = 3
/** Happening at the node at fault isn't enough. */
const minRelevance = 1.5

/** The node at fault comes first, then its peer, then the nodes of the latest steps. */
export function listInvolvedNodes({ steps = [] }: CheckResult): string[] {
  const nodes = [findCauseStep(steps), ...steps.toReversed()].flatMap((step) =>
    [step?.node, step?.link?.from, step?.link?.to].flatMap((node) => node ?? []),
  )
  return [...new Set(nodes)].slice(0, maxNodes)
}

/** Estimates how much an edit adds to a failure's steps. An edit that scores 0 or less isn't worth showing. */
export function createEditScorer(check: CheckResult, run: Run, edits: RecordedEdit[]) {
  const { steps = [] } = check
  const nodes = listInvolvedNodes(check)
  const subjects = listSubjectWords(check, run)
  const isAboutFailure = (text: string) => listWords(text).some((word) => subjects.has(word))
  const startsAt = Math.min(...steps.map(({ at }) => at))
  const stepsByEvent = new Map(
    steps.flatMap((step) => listEventIds(step.eventId, run).map((id) => [id, step] as const)),
  )
  const getPlace = ({ step, edit }: RecordedEdit) => JSON.stringify([step.node, edit.path])
  const getVariable = ({ step, edit }: RecordedEdit) => `${step.node} ${edit.path[0]}`
  const editsByPlace = groupBy(edits, getPlace)
  const editsByVariable = groupBy(edits, getVariable)

  function score(recorded: RecordedEdit): number {
    const { step, edit } = recorded
    const values = edit.kind === 'value' ? [edit.from ?? '', edit.to ?? ''] : edit.members
    const text = [...edit.path.slice(1), ...values].join(' ')
    const named = listWords(text).filter((word) => word !== step.node && run.nodes.includes(word))
    const isAboutPeer = named.some((node) => nodes.includes(node))
    const hasSubject = isAboutFailure(text)
    const cited = stepsByEvent.get(step.eventId ?? -1)
    const isCited = cited !== undefined || step.sends.some(({ eventId }) => stepsByEvent.has(eventId))
    const trigger = run.trace.events[step.eventId ?? -1]
    const isFromClient = trigger?.kind === 'deliver' && isClient(trigger.src)
    const isNew = edit.kind === 'added' || (edit.kind === 'value' && edit.from === undefined)
    const isRemoval = edit.kind === 'removed' || (edit.kind === 'value' && edit.to === undefined)
    const isInSteps =
      cited?.effect?.kind === 'changed' &&
      cited.effect.changes.some(({ path }) => path.every((key, depth) => edit.path[depth] === key))
    const place = editsByPlace.get(getPlace(recorded)) ?? []
    const isLast = place.at(-1) === recorded
    const frequency = isAboutPeer ? place.length : (editsByVariable.get(getVariable(recorded))?.length ?? 1)
    const weights: [applies: boolean, weight: number][] = [
      [step.node === nodes[0], 1.5],
      [hasSubject, 3],
      [isAboutPeer, 2],
      [isCited, 1.5],
      [trigger?.kind === 'deliver' && !isFromClient, 1],
      [hasSubject && isRemoval, 1.5],
      [edit.kind === 'value' && Number(edit.to) < Number(edit.from), 1.5],
      [isLast, 1],
      // Cursors, watermarks and clocks are state that the steps can't show.
      [edit.kind === 'value' && Number.isFinite(Number(edit.to)), 1],
      // The steps already say that the node stored the value.
      [hasSubject && isNew && !isAboutPeer, -4],
      [isFromClient && !hasSubject && !isAboutPeer, -3],
      [isInSteps, -3],
      [named.length > 0 && !isAboutPeer && !hasSubject, -2],
      [step.at < startsAt && !hasSubject, -3],
      [edit.kind === 'value' && Math.abs(Number(edit.to) - step.at) < 1, -3],
      // A variable that changes all the time is routine, unless it stopped changing at one of the steps.
      [!hasSubject && !(isCited && isLast), -Math.log2(frequency)],
    ]
    return sum(weights.map(([applies, weight]) => (applies ? weight : 0))) - minRelevance
  }

  return { score, isAboutFailure }
}

/** A step about a send also stands for the message's deliveries. */
function listEventIds(eventId: number | undefined, { trace, index }: Run): number[] {
  const event = trace.events[eventId ?? -1]
  if (event === undefined) return []
  const deliveries = event.kind === 'send' ? (index.sent[event.message]?.deliveries ?? []) : []
  return [event, ...deliveries].map(({ id }) => id)
}

/** Variables hold a store entry's key and value, not its ID. */
function listSubjectWords({ value, steps = [] }: CheckResult, { index }: Run): Set<string> {
  const values = value === undefined ? steps.flatMap((step) => step.value ?? []) : [value]
  const parts = values.flatMap((value) =>
    Object.values(index.replicaState.get(valueKey(value))?.record ?? { value }),
  )
  return new Set(parts.flatMap((part) => (typeof part === 'object' ? [] : listWords(String(part)))))
}

export function listWords(text: string): string[] {
  return text.match(/[\p{L}\p{N}_]+(\.\d+)?/gu) ?? []
}
