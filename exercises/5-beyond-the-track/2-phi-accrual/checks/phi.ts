import {
  cite,
  type Finding,
  fail,
  formatNumber,
  formatTime,
  formatValue,
  holds,
  type Mistake,
  pluralize,
  type Run,
  step,
} from '#checks'
import { gammaTail } from '#statistics'
import { maxUpdateIntervalMs, minGaps, normalModel, tolerance } from '../bounds.ts'
import { asRecord } from './heartbeats.ts'
import {
  type DetectorRules,
  mean,
  type PhiReading,
  referenceRules,
  replay,
  replayReference,
} from './replay.ts'

export function checkPhi(run: Run): Finding {
  const wrong = replayReference(run).readings.find((reading) => !isWithinTolerance(reading))
  return wrong === undefined ? holds : failReading(wrong)
}

/** Detects a mistake if one of the rule `changes` reproduces every reported φ, in every failing run. */
export function detectRuleChange(
  description: string,
  ...changes: Partial<DetectorRules>[]
): Pick<Mistake, 'evidence' | 'isRefutedBy'> {
  const isExplained = (run: Run) =>
    changes.some((change) =>
      replay(run, { ...referenceRules, ...change }).readings.every((reading) => isWithinTolerance(reading)),
    )
  return {
    isRefutedBy: (run) => run.trace.plan.scenario !== 'normal' && !isExplained(run),
    *evidence(run, finding) {
      const wrong = replayReference(run).readings.find((reading) => !isWithinTolerance(reading))
      if (wrong !== undefined && finding?.reason === 'wrong-phi' && isExplained(run))
        yield cite(
          [wrong.peerState?.delivery, wrong.reply],
          `Every φ in the run matches a detector where ${description}.`,
        )
    },
  }
}

export function checkNormalPhi(run: Run): Finding {
  const { readings } = replayReference(run)
  const unanswered = run.index.operations.find(({ reply }) => reply?.body.type !== 'suspicion_ok')
  if (unanswered !== undefined) {
    return fail({
      reason: 'normal-model-unsupported',
      message: `${unanswered.node} should reply "suspicion_ok" to a request for the normal model.`,
      at: unanswered.invokedAt,
      steps: [step.requested(unanswered), step.replied(unanswered)],
    })
  }
  for (const reading of readings) {
    const actual =
      typeof reading.actual === 'number' ? Math.min(reading.actual, normalModel.maxPhi) : reading.actual
    // Accept both the population and the sample standard deviation.
    const allowed = [normalPhi(reading, 0), normalPhi(reading, 1)]
    if (!allowed.some((expected) => isWithinTolerance({ actual, expected }, normalModel.tolerance)))
      return failReading({ ...reading, expected: allowed[0] })
  }
  return holds
}

function normalPhi({ peerState, at, expected }: PhiReading, besselCorrection: 0 | 1): number | undefined {
  if (peerState === undefined || peerState.gaps.length < minGaps) return expected
  const meanGap = mean(peerState.gaps)
  const squares = peerState.gaps.reduce((sum, gap) => sum + (gap - meanGap) ** 2, 0)
  const deviation = Math.max(
    normalModel.minDeviationMs,
    Math.sqrt(squares / (peerState.gaps.length - besselCorrection)),
  )
  const z = (at - peerState.at - meanGap) / deviation
  const tail = gammaTail(0.5, (z * z) / 2) / 2
  return Math.min(normalModel.maxPhi, -Math.log10(z > 0 ? tail : 1 - tail))
}

export function checkSuspects({ index, trace }: Run): Finding {
  for (const operation of index.operations) {
    const { node, request, reply } = operation
    if (reply?.body.type !== 'suspicion_ok') continue
    const { suspects } = reply.body
    const phi = asRecord(reply.body.phi) ?? {}
    const excess = (peer: string) => Number(phi[peer] ?? 0) - Number(request.threshold)
    const expected = trace.plan.nodes.filter((peer) => excess(peer) > 0)
    // A φ equal to the threshold may have been rounded down, so accept either result.
    const listed = Array.isArray(suspects) ? suspects.filter((peer) => excess(String(peer)) !== 0) : undefined
    if (listed?.length === expected.length && expected.every((peer) => listed.includes(peer))) continue
    return fail({
      reason: 'wrong-suspects',
      message: `Given its own φ values and threshold ${formatValue(request.threshold)}, ${node} should suspect ${formatValue(expected)}, but it reported ${formatValue(suspects)}.`,
      at: reply.at,
      value:
        expected.find((peer) => !listed?.includes(peer)) ??
        trace.plan.nodes.find((peer) => excess(peer) < 0 && listed?.includes(peer)),
      expected,
      actual: suspects,
      steps: [step.requested(operation), step.replied(operation)],
    })
  }
  return holds
}

export function checkUpdateInterval(run: Run): Finding {
  const { nodes, until } = run.trace.plan
  const { updateCount } = replayReference(run)
  const intervalMs = (until * nodes.length * (nodes.length - 1)) / updateCount
  if (intervalMs <= maxUpdateIntervalMs) return holds
  const outcome = updateCount === 0 ? 'none arrived' : `it took ${formatTime(intervalMs)}`
  const [node = ''] = nodes
  const lastSent = run.index.serverMessages.at(-1)
  return fail({
    reason: 'updates-too-rare',
    message: `On average, a node should receive a newer entry for each peer every ${formatTime(maxUpdateIntervalMs)}, but ${outcome}.`,
    steps: [lastSent ? step.sent(lastSent) : step.missing(until, `${node} sent no heartbeats.`, { node })],
  })
}

/** An unknown peer may be omitted or reported as 0. */
function isWithinTolerance(
  { actual, expected }: Pick<PhiReading, 'actual' | 'expected'>,
  { relative, absolute } = tolerance,
): boolean {
  if (expected === undefined) return actual === undefined || actual === 0
  return typeof actual === 'number' && Math.abs(actual - expected) <= Math.max(absolute, relative * expected)
}

function formatPhi(phi: PhiReading['actual']): string {
  if (typeof phi === 'string') return `the string ${formatValue(phi)}`
  return typeof phi === 'number' ? formatNumber(phi) : formatValue(phi)
}

/** The finding's `value` selects the peer to show in the chart. */
function failReading(reading: PhiReading): Finding {
  const { node, peer, at, peerState, reply, expected, actual } = reading
  const gaps = peerState?.gaps ?? []
  const summary =
    gaps.length < minGaps
      ? `fewer than ${minGaps}`
      : `with a mean of ${formatTime(mean(gaps))} (in ms: ${gaps.map(Math.round).join(', ')})`
  const silence = peerState ? ` after ${formatTime(at - peerState.at)} of silence` : ''
  return fail({
    reason: 'wrong-phi',
    message: `At ${formatTime(at)}, ${node}'s φ for ${peer} should be ${expected === undefined ? 'omitted' : formatNumber(expected)}, but it reported ${formatPhi(actual)}.`,
    value: peer,
    expected,
    actual,
    steps: [
      peerState &&
        step.event(
          peerState.delivery,
          `${node} received ${formatValue(peerState.entry)} for ${peer} from ${peerState.delivery.src}. Its window then had ${pluralize(gaps.length, 'gap')} from this generation, ${summary}.`,
        ),
      step.cause(step.event(reply, `${node} reported ${formatPhi(actual)} for ${peer}${silence}.`)),
    ],
  })
}
