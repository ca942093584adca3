import { formatTime, formatType, getMemberHistory, type Run, type Step, step } from '#checks'
import { describeChange } from './history.ts'

/** The interval from a member's crash to the time at which `observer` still listed it. */
type UndetectedCrash = { member: string; observer: string; from: number; to: number }

/** A probe, with its indirect pings, ends within this time. */
const probeMs = 1000

/** Shows how far the detection of a crash got: a probe, a suspicion or a drop by another node. */
export function explainUndetectedCrash(run: Run, crash: UndetectedCrash): Step[] {
  const { member, observer, from, to } = crash
  const history = getMemberHistory(run, member).filter((entry) => entry.observer !== member && entry.at <= to)
  // A suspicion from before the crash counts if it was still in effect.
  const detections = history.filter(
    (entry) =>
      entry.state !== 'alive' &&
      (entry.at >= from ||
        entry === history.findLast((other) => other.observer === entry.observer && other.at < from)),
  )
  if (detections.length === 0) {
    const text = `No node suspected ${member} in the ${formatTime(to - from)} after its crash.`
    return [...describeFirstProbe(run, crash), step.cause(step.missing(to, text, { node: observer }))]
  }
  const own = detections.find((entry) => entry.observer === observer)
  const milestones = new Set([detections[0], detections.find(({ state }) => state === 'dropped'), own])
  const latest = history.findLast((entry) => entry.observer === observer)
  // The caller shows the observer's latest entry.
  const steps = [...milestones].flatMap((entry) =>
    entry && entry !== latest ? describeChange(run, entry) : [],
  )
  if (own !== undefined) return steps
  return [
    ...steps,
    step.cause(
      step.missing(to, `${observer} never suspected ${member} after its crash.`, { node: observer }),
    ),
  ]
}

/** The first request to the crashed member, and what a peer did when the sender then named that member to it. */
function describeFirstProbe({ index }: Run, { member, from, to }: UndetectedCrash): Step[] {
  const sends = index.serverMessages.filter(({ event }) => from <= event.at && event.at <= to)
  const probe = sends.find(({ event, isReply }) => event.dest === member && !isReply)?.event
  if (probe === undefined) return [step.note(to, `No node sent ${member} a request after its crash.`)]
  const probed = step.event(
    probe,
    `${probe.src} sent ${formatType(probe.body.type)} to ${member}, which was down.`,
  )
  const during = sends.filter(({ event }) => event.id > probe.id && event.at < probe.at + probeMs)
  // Only top-level fields count, because piggybacked entries name every member.
  const request = during.find(
    ({ event, deliveries }) =>
      event.src === probe.src &&
      event.dest !== member &&
      deliveries.length > 0 &&
      Object.values(event.body).includes(member),
  )
  if (request === undefined) return [probed]
  const { dest: helper, body } = request.event
  const relayed = during.find(({ event }) => event.cause === request.deliveries[0]?.id)?.event
  const reply = request.reply?.event
  return [
    probed,
    step.event(request.event, `${probe.src} sent ${formatType(body.type)} about ${member} to ${helper}.`),
    ...[...new Set([relayed, reply])].flatMap((event) =>
      event ? step.event(event, `${helper} then sent ${formatType(event.body.type)} to ${event.dest}.`) : [],
    ),
  ]
}
