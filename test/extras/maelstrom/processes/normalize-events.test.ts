import { expect, it } from 'vitest'
import { normalizeRealTimeEvents } from '../../../../lib/extras/maelstrom/processes/normalize-events.ts'
import { Run } from '../../../../lib/rules/checks/run.ts'
import { checkNoPhantoms } from '../../../../lib/rules/checks/values/set-workload.ts'
import type { TraceEvent } from '../../../../lib/simulator/trace/event.ts'
import { broadcast, createPlan, simulateProgram, workload } from '../../../support/run.ts'

it('attributes the state in the first poll to the start event', () => {
  const events: TraceEvent[] = [
    { kind: 'start', id: 0, at: 0, node: 'n1', isRestart: false },
    { kind: 'learn', id: 1, at: 12, node: 'n1', value: 'n2 is alive' },
  ]
  expect(normalizeRealTimeEvents(events, createPlan(), new Map())[1]).toMatchObject({
    kind: 'learn',
    at: 0,
    cause: 0,
  })
})

it('attributes each value to the first message that carried it, among those that shared a poll', () => {
  const deliveries = [7, 8, 7].flatMap((value, message): TraceEvent[] => {
    const common = { at: message, message, src: 'n2', dest: 'n1' }
    return [
      { ...common, kind: 'send', id: 2 * message, body: { type: 'gossip', value } },
      { ...common, kind: 'deliver', id: 2 * message + 1 },
    ]
  })
  const events: TraceEvent[] = [
    ...deliveries,
    { kind: 'learn', id: 6, at: 30, node: 'n1', value: 8 },
    { kind: 'learn', id: 7, at: 30, node: 'n1', value: 7 },
  ]
  const normalized = normalizeRealTimeEvents(events, createPlan(), new Map([1, 3, 5].map((id) => [id, 1])))
  expect(normalized.filter(({ kind }) => kind === 'learn')).toMatchObject([
    { value: 7, at: 0 },
    { value: 8, at: 1 },
  ])
})

it("doesn't make a value a phantom by attributing it to an earlier message that happens to contain it", () => {
  const { trace } = simulateProgram(
    (node) => {
      const values = new Set<number>()
      node.on('broadcast', ({ message }) => {
        values.add(message as number)
        return { type: 'broadcast_ok' }
      })
      node.on('read', () => ({ type: 'read_ok', messages: [...values] }))
      node.on('heartbeat', () => {})
      node.on('hex', ({ text }) => void values.add(Number(text)))
      if (node.id !== 'n1') return
      node.after(50, () => node.send('n2', { type: 'heartbeat', sequence: 7 }))
      node.after(150, () => node.send('n2', { type: 'hex', text: '0x7' }))
    },
    { operations: [broadcast(100, 'n1', 7)] },
  )
  const run = new Run({ ...trace, events: normalizeRealTimeEvents(trace.events, trace.plan, new Map()) })
  expect(run.index.replicaState.get(7)?.learned.get('n2')?.at).toBe(60)
  expect(checkNoPhantoms(run, workload).kind).toBe('holds')
})
