import { type Finding, fail, formatNumber, formatTime, holds, type Run, step } from '#checks'
import type { TimedRequest } from '#scenarios'
import type { Operation } from '#trace'

/** Messages per second before (`slow`) and after (`fast`) the nodes were reconfigured. */
type TrafficChange = { slow: number; fast: number; settings: [string, string]; reconfigure: Operation }

/** The time allowed for new settings to take effect. */
const settleMs = 1000
/** The fraction by which the write rates of the two phases may differ. */
const loadTolerance = 0.2

/** Returns undefined unless the run has exactly two configurations under comparable load. */
export function measureTrafficChange({ index, trace }: Run): TrafficChange | undefined {
  const [initial, ...later] = index.operations.filter(({ request }) => request.type === 'configure')
  if (initial === undefined) return undefined
  const changes = later.filter((operation) => !hasSameSettings(operation, initial))
  const [reconfigure] = changes
  if (reconfigure === undefined || !changes.every((change) => hasSameSettings(change, reconfigure)))
    return undefined
  const reconfiguredAt = reconfigure.invokedAt
  const span = findMeasurementWindow(trace.plan.operations, reconfiguredAt)
  if (span === undefined) return undefined
  const { from, to } = span
  const rate = (begin: number, end: number) =>
    index.serverMessages.filter(({ event }) => event.at >= begin && event.at < end).length /
    ((end - begin) / 1000)
  return {
    slow: rate(from, reconfiguredAt),
    fast: rate(reconfiguredAt + settleMs, to),
    settings: [formatSettings(initial), formatSettings(reconfigure)],
    reconfigure,
  }
}

function hasSameSettings({ request: a }: Operation, { request: b }: Operation): boolean {
  return a.fanout === b.fanout && a.gossip_interval_ms === b.gossip_interval_ms
}

function formatSettings({ request }: Operation): string {
  return `fanout ${request.fanout} every ${request.gossip_interval_ms} ms`
}

/** Returns undefined unless the write rate is about the same before and after `reconfiguredAt`. */
export function findMeasurementWindow(
  requests: TimedRequest[],
  reconfiguredAt: number,
): { from: number; to: number } | undefined {
  const writeTimes = requests.filter(({ body }) => body.type === 'broadcast').map(({ at }) => at)
  const [from, to] = [Math.min(...writeTimes) + settleMs, Math.max(...writeTimes)]
  if (from >= reconfiguredAt || reconfiguredAt + settleMs >= to) return undefined
  const writeRate = (begin: number, end: number) =>
    writeTimes.filter((at) => at >= begin && at < end).length / (end - begin)
  const [before, after] = [writeRate(from, reconfiguredAt), writeRate(reconfiguredAt + settleMs, to)]
  return Math.abs(before - after) > loadTolerance * after ? undefined : { from, to }
}

/** The second configuration must produce at least `factor` times the traffic of the first. */
export function checkTrafficIncrease(run: Run, factor: number): Finding {
  const traffic = measureTrafficChange(run)
  if (traffic === undefined || traffic.fast >= factor * traffic.slow) return holds
  const { slow, fast, settings, reconfigure } = traffic
  const [before, after] = settings
  return fail({
    reason: 'traffic-increase-too-small',
    message: `Under the same load, faster gossip settings should produce at least ${factor} times the traffic: ${formatNumber(factor * slow)} messages/s, not ${formatNumber(fast)}.`,
    expected: factor * slow,
    actual: fast,
    steps: [
      step.note(reconfigure.invokedAt, `With ${before}, the cluster sent ${formatNumber(slow)} messages/s.`),
      step.requested(reconfigure),
      step.note(
        run.trace.end.at,
        `With ${after}, it sent ${formatNumber(fast)} messages/s, not counting the first ${formatTime(settleMs)}.`,
      ),
    ],
  })
}
