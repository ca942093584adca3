import { expect, it } from 'vitest'
import { isFailedOutcome, replayPlan } from '../../../lib/playground/play/replay-plan.ts'
import { createPlaygroundPlan } from '../../../lib/playground/play/setup.ts'
import type { Fault } from '../../../lib/simulator/trace/plan.ts'
import { withSandbox } from '../../../lib/testing/shared-sandbox.ts'
import { createTempDir, programPath } from '../../cli/workbench.ts'
import { loadTask } from '../../runtime/sandbox/harness.ts'

const neverForwards = `${createTempDir({
  'never-forwards.ts': `export default function (node) {
  const messages = []
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('read', () => ({ type: 'read_ok', messages }))
  node.on('broadcast', ({ message }) => { messages.push(message); return { type: 'broadcast_ok' } })
}`,
})}/never-forwards.ts`

/** Replays the task's playground, in which n1 gets a broadcast at 2 s. */
async function replay(number: string, file: string, faults: Fault[]) {
  const { task, grader } = await loadTask(number)
  const plan = createPlaygroundPlan(grader, { seed: 1 })
  const write = { at: 2000, client: 'c99', node: 'n1', body: { type: 'broadcast', message: 7 } }
  const played = { ...plan, faults, operations: [...plan.operations, write], until: 12_000 }
  return (await withSandbox((sandbox) => replayPlan(sandbox, { task, grader, file }, played))).outcome
}

const latency = (ms: number): Fault => ({
  kind: 'latency',
  from: 100,
  to: 12_000,
  latency: { kind: 'constant', ms },
})
const crash = (node: string, at = 1000): Fault => ({ kind: 'crash', node, at })
const restart = (node: string, at: number): Fault => ({ kind: 'crash', node, at, restartAt: at + 500 })
const pause = (node: string): Fault => ({ kind: 'pause', node, from: 1500, to: 3000 })
const loss: Fault = { kind: 'loss', from: 100, to: 3000, probability: 0.1 }
const partition: Fault = {
  kind: 'partition',
  name: 'halves',
  from: 100,
  to: 3000,
  links: [{ from: ['n1'], to: ['n2'] }],
}

it.each<[string, string, Fault[]]>([
  ['3.2', 'no faults', []],
  ['3.2', 'a crash that splits the topology', [crash('n4')]],
  [
    '3.2',
    'a crash after an ack',
    [{ kind: 'crash-after-sending', node: 'n2', type: 'broadcast_ack', from: 0 }],
  ],
  ['3.2', 'a pause and a later restart', [pause('n2'), restart('n3', 4000)]],
  ['3.2', 'an earlier restart of the origin', [restart('n1', 1000)]],
  ['1.5', 'a faster network', [latency(10)]],
  ['1.5', "the playground's own latency", [latency(100)]],
  ['1.5', 'a crash after the end', [crash('n2', 13_000)]],
  ['2.4', 'a partition and a restart', [partition, restart('n3', 1000)]],
])('fails a program for %s that never forwards, despite %s', async (number, _, faults) => {
  expect(await replay(number, neverForwards, faults)).toEqual({ kind: 'diverged' })
  expect(isFailedOutcome(await replay(number, programPath(number, 'solution.ts'), faults))).toBe(false)
})

it.each<[string, string, Fault[]]>([
  ['1.5', 'a slower network', [partition, latency(500)]],
  ['1.5', 'a crash', [latency(10), crash('n2')]],
  ['3.2', 'loss', [crash('n2'), loss]],
  ['3.2', 'a third crash', [crash('n2'), crash('n3'), crash('n5')]],
  ['3.2', 'a third failed node', [pause('n2'), crash('n3'), pause('n5')]],
])('excuses a program for %s after %s, and names that fault', async (number, _, faults) => {
  expect(await replay(number, neverForwards, faults)).toEqual({ kind: 'differ', excuse: faults.at(-1) })
})

it("doesn't require a restarted node in 3.2 to catch up", async () => {
  const excuse = restart('n3', 4000)
  expect(await replay('3.2', programPath('3.2', 'solution.ts'), [excuse])).toEqual({ kind: 'differ', excuse })
})

it('sends check_acks, which a program for 3.2 may use as its timer', async () => {
  const file = programPath('3.2', 'variants/waits-for-subtree.ts')
  expect(await replay('3.2', file, [crash('n2')])).toEqual({ kind: 'agree' })
})

it('sends no check_acks to a stdin/stdout node, which may exit on it', async () => {
  const folder = createTempDir({
    'node.cjs': `require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
      const { src, dest, body: { type, msg_id } } = JSON.parse(line)
      if (type === 'check_acks') process.exit(1)
      console.log(JSON.stringify({ src: dest, dest: src, body: { type: type + '_ok', in_reply_to: msg_id, messages: [] } }))
    })`,
  })
  expect((await replay('3.2', `${folder}/node.cjs`, [])).kind).not.toBe('error')
})

it('blames no fault in 2.1, which has no deadline', async () => {
  expect(await replay('2.1', neverForwards, [loss])).toEqual({ kind: 'differ' })
})
