import {
  capitalize,
  formatDuration,
  formatFullList,
  formatList,
  formatTimestamp,
  pluralize,
} from '../../common/format.ts'
import type { LwwDemo } from '../../demos/lww/demo.ts'
import { findConcurrentVectors, findTimestampWinner } from '../../demos/lww/explain.ts'
import type { RaceOutcome } from '../../demos/lww/outcome.ts'
import type { ConflictMode } from '../../rules/checks/store/versions.ts'
import { formatVector } from '../../simulator/protocol/version-vector.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { sanitize, wrapIndented } from '../format/text.ts'
import { strategyNames } from './format.ts'

/** Which items a store lost, and why. */
export function renderRaceResult(
  { outcomes }: LwwDemo,
  mode: ConflictMode,
  { width, paint, symbols }: RenderOptions,
): string[] {
  const outcome = outcomes[mode]
  const { acknowledged, lost } = outcome
  const isSafe = lost.length === 0
  const total = pluralize(acknowledged.length, 'acknowledged item')
  const result = isSafe
    ? `kept ${acknowledged.length} of ${total}`
    : `lost ${lost.length} of ${total}: ${formatList(lost, 6)}`
  const verdict = sanitize(`${capitalize(strategyNames[mode])} ${result}.`)
  const reason = mode === 'lww' ? explainLoss(outcome) : explainSiblings(outcome)
  return [
    ...wrapIndented(`${isSafe ? symbols.passed : symbols.failed} `, verdict, width).map((line) =>
      paint('strong', paint(isSafe ? 'good' : 'bad', line)),
    ),
    ...(reason === undefined ? [] : wrapIndented('  ', sanitize(reason), width)),
  ]
}

function explainLoss(outcome: RaceOutcome): string | undefined {
  const conflict = findTimestampWinner(outcome)
  if (conflict === undefined) return undefined
  const { winner, lastLoser } = conflict
  const rule =
    winner.localTime === lastLoser.localTime
      ? `The timestamps tie at ${formatTimestamp(winner.localTime)}, and the tie-breaker keeps only ${winner.node}'s cart`
      : `It keeps only the cart with the latest timestamp: ${winner.node}'s, at ${formatTimestamp(winner.localTime)}`
  const lateByMs = lastLoser.receivedAt - winner.receivedAt
  return lateByMs > 0
    ? `${rule}. ${lastLoser.node}'s cart was really ${formatDuration(lateByMs)} newer, ` +
        'but exact clocks would only change which cart is lost.'
    : `${rule}. That cart really was the newest, so better clocks wouldn't help.`
}

function explainSiblings(outcome: RaceOutcome): string | undefined {
  const vectors = findConcurrentVectors(outcome)
  if (vectors === undefined) return undefined
  const vectorList = formatFullList(vectors.map(formatVector))
  return (
    `The vectors ${vectorList} are concurrent, so the carts are kept as siblings. ` +
    'The cost: every client must know how to merge them.'
  )
}
