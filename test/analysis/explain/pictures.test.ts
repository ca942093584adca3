import { assert, expect, it } from 'vitest'
import { describeStep } from '../../../lib/analysis/explain/events.ts'
import { explainFailure } from '../../../lib/analysis/explain/explain.ts'
import { describePicture } from '../../../lib/analysis/explain/tally.ts'
import type { CheckResult } from '../../../lib/report/report.ts'
import { fail } from '../../../lib/rules/checks/finding.ts'
import { type Step, step } from '../../../lib/rules/checks/steps.ts'
import type { ProgramMain } from '../../support/in-process-program.ts'
import { broadcast, simulateProgram } from '../../support/run.ts'
import { findUnfounded } from './find-unfounded.ts'

/** Passes 7 from n1 to n2 twice, and from n2 to n3 once. It never reaches n4. */
const relay: ProgramMain = (node) => {
  const seen = new Set<number>()
  const receivers: Record<string, string[]> = { n1: ['n2', 'n2'], n2: ['n3'] }
  function accept() {
    if (seen.has(7)) return
    seen.add(7)
    for (const peer of receivers[node.id] ?? []) node.send(peer, { type: 'gossip', message: 7 })
  }
  node.on('broadcast', () => {
    accept()
    return { type: 'broadcast_ok' }
  })
  node.on('gossip', accept)
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}

const run = simulateProgram(relay, {
  nodes: ['n1', 'n2', 'n3', 'n4'],
  operations: [broadcast(100, 'n1', 7)],
  observe: { request: { type: 'read' }, reply: 'read_ok', field: 'messages' },
})
const [first = 0, second, third] = run.events('learn').map(({ at }) => at)

/** The fields of a check that counted the messages from `since` on. */
function tally(picture: 'bytes' | undefined, since = 0) {
  const counted = { noun: 'forward', messages: run.messages({ since }) }
  return describePicture(picture, fail({ reason: '', message: '', steps: [], counted }))
}

function draw(fields: Partial<CheckResult>) {
  const steps = [step.neverSent(500, 'n1', 'n4', 7)]
  const check: CheckResult = {
    id: '',
    name: '',
    status: 'failed',
    required: true,
    message: '',
    value: 7,
    steps,
    ...fields,
  }
  const explanation = explainFailure(check, run)
  expect(findUnfounded(explanation, run, [])).toEqual([])
  return explanation.picture
}

it('draws a spread, with the nodes that were late or never got the value', () => {
  expect(draw({ picture: 'spread', at: Number(second) })).toMatchObject({
    kind: 'spread',
    from: first,
    limitAt: second,
    rows: [
      { nodes: ['n1'], arrivesAt: first, isWrong: false },
      { nodes: ['n2'], arrivesAt: second, isWrong: false },
      { nodes: ['n3'], arrivesAt: third, note: 'at 120 ms', isWrong: true },
      { nodes: ['n4'], isWrong: true },
    ],
  })
})

it("doesn't call the last arrival a limit because of a rounding error", () => {
  const steps = [step.note(first, 'The median was too high.')]
  expect(draw({ picture: 'spread', at: Number(third) - 1e-9, steps })).toMatchObject({ limitAt: undefined })
})

it('tallies messages by sender, largest first', () => {
  expect(draw(tally(undefined))).toMatchObject({
    unit: 'messages',
    rows: [
      { nodes: ['n1'], count: 2 },
      { nodes: ['n2'], count: 1 },
    ],
  })
})

it("leaves out the messages that the check didn't count", () => {
  expect(draw(tally(undefined, Number(second)))).toMatchObject({ rows: [{ nodes: ['n2'], count: 1 }] })
})

it("adds up the message types that don't fit in the tally's last row", () => {
  const sendsSevenTypes: ProgramMain = (node) => {
    for (const type of 'abcdefg') {
      node.on(type, () => {})
      if (node.id === 'n1') node.after(100, () => node.send('n2', { type }))
    }
  }
  const counted = { noun: 'message', messages: simulateProgram(sendsSevenTypes).messages() }
  const picture = describePicture(undefined, fail({ reason: '', message: '', steps: [], counted }))
  expect(picture.tally?.rows.map(({ count }) => count)).toEqual([1, 1, 1, 1, 3])
})

it('tallies bytes', () => {
  const size = JSON.stringify(run.messages()[0]?.event.body).length
  expect(draw(tally('bytes'))).toMatchObject({
    unit: 'bytes',
    rows: [{ count: 2 * size }, { count: size }],
  })
})

it('tallies the peers of the node at fault, including those that it never picked', () => {
  expect(draw({ picture: 'peers' })).toMatchObject({
    rows: [
      { nodes: ['n2'], count: 2 },
      { nodes: ['n3', 'n4'], count: 0 },
    ],
  })
})

it("draws the tree of a value's first deliveries", () => {
  expect(draw({ picture: 'tree' })).toMatchObject({ kind: 'tree', rows: [{ path: ['n1', 'n2', 'n3'] }] })
})

it.each(['spread', 'tally', 'tree'] as const)(
  'draws a sequence if the run has nothing for a %s',
  (picture) => {
    expect(draw({ picture, value: 8 }).kind).toBe('sequence')
  },
)

it("lets an arrow replace a step's text only if that restates the message, however it's worded", () => {
  const [message] = run.index.serverMessages
  assert(message)
  const hasRemark = (cited: Step) => describeStep(cited, run).arrow?.remark !== undefined
  const sent = step.sent(message)
  expect(hasRemark(JSON.parse(JSON.stringify(sent)))).toBe(false)
  expect(hasRemark(step.received(message, 7))).toBe(false)
  expect(hasRemark(step.event(message.event, sent.text))).toBe(true)
  expect(hasRemark({ ...sent, value: 7 })).toBe(true)
})
