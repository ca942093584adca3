import {
  type Finding,
  fail,
  formatList,
  formatType,
  formatValue,
  holds,
  pluralize,
  type Run,
  runEndTime,
  type Step,
  step,
} from '#checks'
import type { SentMessage } from '#trace'
import {
  describeReceipt,
  findWaves,
  getCandidates,
  getExpectedSize,
  getGossipValue,
  type Wave,
} from './waves.ts'

/** Allows for programs that round fractional times to whole milliseconds. */
const slackMs = 1

/**
 * A node must forward each new value once, within `maxDelayMs`, to `fanout` distinct peers other than the source (or to
 * all of them, if there are fewer). Missing sends are ignored if the run was stopped early.
 */
export function checkWaves(run: Run, maxDelayMs: number): Finding {
  const { waves, phantoms } = findWaves(run)
  for (const wave of waves) {
    const finding = checkWave(run, wave, maxDelayMs)
    if (finding.kind === 'fails') return finding
  }
  const [phantom] = phantoms
  if (phantom === undefined) return holds
  const value = getGossipValue(phantom)
  return fail({
    reason: 'phantom-gossip',
    message: `${phantom.event.src} gossiped ${formatValue(value)}, a value it had never received.`,
    value,
    steps: [step.sent(phantom, value)],
  })
}

function checkWave(run: Run, wave: Wave, maxDelayMs: number): Finding {
  const { node, from, value, receipt, sends } = wave
  const size = getExpectedSize(run, wave)
  const deadline = receipt.at + maxDelayMs
  const failWith = (reason: string, problem: string, steps: (Step | undefined)[]) =>
    fail({
      reason,
      message: `${node} sent ${formatValue(value)} ${problem}. ${describeExpectedWave(run, wave)}`,
      value,
      expected: size,
      actual: sends.length,
      steps: [describeReceipt(wave), ...steps],
    })
  const targets = sends.map(({ event }) => event.dest)
  for (const [index, sent] of sends.entries()) {
    const { dest, at } = sent.event
    const failSend = (reason: string, problem: string, earlier?: SentMessage) =>
      failWith(reason, problem, [
        earlier && step.sent(earlier, value),
        findDuplicateTrigger(run, wave, sent),
        step.cause(step.sent(sent, value)),
      ])
    const firstToDest = sends[targets.indexOf(dest)]
    if (dest === node) return failSend('sent-to-self', 'to itself')
    if (dest === from) return failSend('echo-to-source', `back to ${from}`)
    if (firstToDest !== sent) return failSend('duplicate-target', `to ${dest} twice`, firstToDest)
    if (index >= size) return failSend('too-many-targets', `to ${formatList(targets, 8)}`, sends[index - 1])
    if (at > deadline + slackMs) return failSend('late-forward', `after the ${maxDelayMs} ms limit`)
  }
  const isPastDeadline = run.trace.end.kind === 'finished' && runEndTime(run) > deadline + slackMs
  if (sends.length === size || !isPastDeadline) return holds
  return failWith('too-few-targets', sends.length === 0 ? 'to no peers' : `only to ${formatList(targets)}`, [
    step.missing(deadline, `${node} had sent ${sends.length} of ${pluralize(size, 'forward')}.`, {
      node,
      value,
    }),
  ])
}

function describeExpectedWave(run: Run, wave: Wave): string {
  const candidates = getCandidates(run, wave)
  const { fanout, from } = wave
  if (candidates.length === 0) return 'It has no other peers, so it should send nothing.'
  const exclusion = from === undefined ? '' : ` other than ${from}`
  const targets =
    candidates.length <= fanout ? formatList(candidates, 8) : `${pluralize(fanout, 'peer')}${exclusion}`
  return `With fanout ${fanout}, it should forward the value once to ${targets}.`
}

/** Finds a repeat delivery of the value that triggered `sent`, directly or through timers. */
function findDuplicateTrigger({ trace, index }: Run, wave: Wave, sent: SentMessage): Step | undefined {
  const { node, receipt, value } = wave
  let cause = trace.events[sent.event.cause ?? -1]
  while (cause?.kind === 'timer') cause = trace.events[cause.cause ?? -1]
  if (cause?.kind !== 'deliver' || cause.id === receipt.id) return undefined
  if (index.sent[cause.message]?.event.body.message !== value) return undefined
  return step.event(cause, `${node} received ${formatValue(value)} again, from ${cause.src}.`, value)
}

/** Apart from replies, nodes may send each other only `gossip` messages that carry a single value. */
export function checkOnlyGossip(run: Run): Finding {
  const [first] = findWaves(run).malformed
  if (first === undefined) return holds
  const { src, body } = first.event
  const isGossip = body.type === 'gossip'
  return fail({
    reason: isGossip ? 'malformed-gossip' : 'unexpected-message-type',
    message: `${src} sent ${formatType(body.type)}${isGossip ? ` whose "message" isn't a single value` : ''}. Nodes may send each other only {"type":"gossip","message":…}.`,
    actual: body,
    steps: [step.sent(first)],
  })
}
