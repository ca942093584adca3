import {
  describeArrival,
  distancesFrom,
  explainMissingValue,
  formatList,
  getLearnEvents,
  getReportedNeighbors,
  type Run,
  runEndTime,
  type Step,
  step,
} from '#checks'
import { type Operation, type Topology, type Value, valueKey } from '#trace'
import { getTreeTraffic, isTimedOut } from './ack-waits.ts'
import { findValueMessages } from './value-messages.ts'

/** Explains where a value stopped on its tree path to the first `missing` node, and why the fallback didn't help. */
export function explainTreePath(run: Run, value: Value, missing: string[], write: Operation): Step[] {
  const key = valueKey(value)
  const [target = ''] = missing
  const path = findTreePath(run, write.node, target)
  const learned = getLearnEvents(run, value)
  const lastIndex = path.findLastIndex((node) => learned.has(node))
  const lastLearn = learned.get(path[lastIndex] ?? '')
  const nextHop = path[lastIndex + 1]
  if (lastLearn === undefined || nextHop === undefined) return explainMissingValue(run, value, missing, write)
  const { node: lastHolder, at } = lastLearn
  const steps = [step.requested(write, value)]
  if (path.length > 2)
    steps.push(step.note(write.invokedAt, `The tree path to ${target} is ${path.join('–')}.`))
  if (lastIndex > 0) steps.push(describeArrival(run, lastLearn))
  const sent = findValueMessages(run).find(
    ({ sent: { event }, keys }) => event.src === lastHolder && event.dest === nextHop && keys.includes(key),
  )?.sent
  steps.push(sent === undefined ? step.neverSent(at, lastHolder, nextHop, value) : step.sent(sent, value))

  const { waits, direct } = getTreeTraffic(run)
  const fallback = direct.filter(({ keys }) => keys.includes(key)).map((message) => message.sent)
  const lastAttempt = fallback.findLast(({ event }) => event.dest === target) ?? sent
  if (lastAttempt !== undefined && lastAttempt !== sent) steps.push(step.sent(lastAttempt, value))
  const delivery = lastAttempt?.deliveries[0]
  if (delivery !== undefined) {
    return [
      ...steps,
      step.cause(step.event(delivery, `${delivery.dest} received it but didn't store it.`, value)),
    ]
  }

  // A crashed node can't fall back, so the closest live node before the break is responsible.
  const sender = path.slice(0, lastIndex + 1).findLast((node) => run.index.liveNodes.has(node))
  const wait = waits.find((wait) => wait.node === sender && wait.key === key && path.includes(wait.neighbor))
  const senderFallback = fallback.map(({ event }) => event).filter(({ src }) => src === sender)
  if (wait !== undefined) {
    const { node, neighbor, timeoutAt } = wait
    const outcome = isTimedOut(wait, runEndTime(run)) ? 'had no ack' : 'had an ack'
    const text = `${node} ${outcome} from ${neighbor}, and never delivered the value directly to ${target}.`
    steps.push(step.missing(timeoutAt, text, { node, link: { from: node, to: target }, value }))
  }
  if (senderFallback[0] !== undefined) {
    const targets = formatList([...new Set(senderFallback.map(({ dest }) => dest))], 8)
    steps.push(step.event(senderFallback[0], `${sender} sent it directly only to ${targets}.`, value))
  }
  return steps
}

function findTreePath(run: Run, from: string, to: string): string[] {
  const tree: Topology = Object.fromEntries(getReportedNeighbors(run))
  const distances = distancesFrom(tree, to)
  const path = [from]
  for (let node = from; node !== to; path.push(node)) {
    const distance = distances.get(node) ?? Number.NaN
    const nextHop = (tree[node] ?? []).find((other) => distances.get(other) === distance - 1)
    if (nextHop === undefined) return []
    node = nextHop
  }
  return path
}
