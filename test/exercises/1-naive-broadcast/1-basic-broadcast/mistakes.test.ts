import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/1-naive-broadcast/1-basic-broadcast/grader.ts'
import { fullMeshTopology, gridTopology, ringTopology } from '../../../../lib/grading/scenarios/topologies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers, storeOnlyProgram } from '../../../support/programs.ts'
import { broadcast, read, request, simulateProgram } from '../../../support/run.ts'
import { createEvidenceFinder, loadBuggyPrograms } from '../../../support/task-grading.ts'

const evidence = createEvidenceFinder(grader)
const buggyProgram = await loadBuggyPrograms('1-naive-broadcast/1-basic-broadcast')

const ringPlan: Partial<Plan> = {
  topology: ringTopology(6),
  operations: [broadcast(100, 'n1', 1), broadcast(300, 'n2', '1', 'c2'), read(700, 'n3', 'c3')],
  until: 8000,
  caps: { messages: 500 },
}
const onePlan = { operations: [broadcast(100, 'n1', 42)] }
const gridPlan = { ...onePlan, topology: gridTopology(5) }
const singleNodePlan = { ...onePlan, topology: { n1: [] } }
const repeatPlan = {
  topology: ringTopology(6),
  operations: [100, 1000, 9000].map((at) => broadcast(at, 'n1', 42)),
}

const detect = (slug: string, main: ProgramMain, plan: Partial<Plan>) =>
  evidence(slug, simulateProgram(main, plan))

/** Acknowledges every broadcast without storing or deduplicating it. */
const onBroadcast = (handle: (node: Node, message: Value, src: string) => void) => (node: Node) => {
  storeOnlyProgram(node)
  node.on('broadcast', ({ message }, { src }) => {
    handle(node, message, src)
    return { type: 'broadcast_ok' }
  })
}

it('detects stringly-values if a number is read back as a string', () => {
  const main = (node: Node) => {
    const seen = installBroadcastHandlers(node)
    node.on('read', () => ({ type: 'read_ok', messages: [...seen].map(String) }))
  }
  expect(detect('stringly-values', main, onePlan)).toBeDefined()
})

describe('diagnosis does not report', () => {
  it.each<[string, string, Partial<Plan>]>([
    ['never-forwards', 'there is a single node', singleNodePlan],
    [
      'never-forwards',
      'no write is acknowledged',
      { topology: ringTopology(6), operations: [read(100, 'n1')] },
    ],
    ['forwards-to-all-nodes', 'the topology is a full mesh', { ...onePlan, topology: fullMeshTopology(12) }],
  ])('%s in its example program if %s', (slug, _, plan) => {
    expect(detect(slug, buggyProgram(slug), plan)).toBeUndefined()
  })

  it('read-drops-own-writes if reads are malformed', () => {
    const main = (node: Node) => {
      installBroadcastHandlers(node)
      node.on('read', () => ({ type: 'read_ok' }))
    }
    expect(detect('read-drops-own-writes', main, singleNodePlan)).toBeUndefined()
  })

  it('acks-the-ack if an ack is acknowledged only once', () => {
    const main = (node: Node) => {
      installBroadcastHandlers(node, (message) => node.send('n2', { type: 'gossip', message }))
      node.on('gossip', (_, { src }) => node.send(src, { type: 'ack', remaining: 1 }))
      node.on('ack', ({ remaining }, { src }) => {
        if (remaining > 0) node.send(src, { type: 'ack', remaining: remaining - 1 })
      })
    }
    const run = simulateProgram(main, onePlan)
    expect(run.index.serverMessages.map(({ event: { body } }) => body.type)).toEqual(['gossip', 'ack', 'ack'])
    expect(evidence('acks-the-ack', run)).toBeUndefined()
  })

  it('no-dedup for retries from a timer', () => {
    const main = onBroadcast((node, message) => {
      if (node.id === 'n1') node.every(50, () => node.send('n2', { type: 'gossip', message }))
    })
    expect(detect('no-dedup', main, ringPlan)).toBeUndefined()
  })

  it('no-dedup if only repeated client requests are forwarded', () => {
    const main = onBroadcast((node, message) => node.send('n2', { type: 'gossip', message }))
    const operations = [100, 200, 300, 400].map((at) => broadcast(at, 'n1', 42))
    expect(detect('no-dedup', main, { ...ringPlan, operations })).toBeUndefined()
  })

  it('forwards-to-all-nodes for a miscalculated neighbor list', () => {
    const main = (node: Node) => {
      const position = Number(node.id.slice(1))
      installBroadcastHandlers(node, (message) => {
        for (const to of [position - 5, position - 1, position + 1, position + 5, position + 6])
          node.send(`n${to}`, { type: 'broadcast', message })
      })
    }
    expect(detect('forwards-to-all-nodes', main, gridPlan)).toBeUndefined()
  })

  it('forgets-values if the program never deduplicates', () => {
    const plan = { ...repeatPlan, caps: { messages: 500 } }
    expect(detect('forgets-values', buggyProgram('no-dedup'), plan)).toBeUndefined()
  })

  it('forgets-values if only client requests bypass deduplication', () => {
    const hasForwarded = new Set<string>()
    const main = onBroadcast((node, message, src) => {
      if (hasForwarded.has(node.id) && !src.startsWith('c')) return
      hasForwarded.add(node.id)
      for (const peer of repeatPlan.topology[node.id] ?? []) node.send(peer, { type: 'broadcast', message })
    })
    expect(detect('forgets-values', main, repeatPlan)).toBeUndefined()
  })

  it('stringly-values for a lost value', () => {
    expect(detect('stringly-values', buggyProgram('never-forwards'), ringPlan)).toBeUndefined()
  })

  it.each<[string, Partial<Plan>]>([
    ['of another type', { operations: [request(100, 'n1', 'other')] }],
    ['to a node that was down', { faults: [{ kind: 'crash', node: 'n1', at: 50 }] }],
    ['to a node that was paused', { faults: [{ kind: 'pause', node: 'n1', from: 50, to: 9000 }] }],
    ['in a run that hit the event limit', { caps: { events: 20 } }],
  ])('reply-missing for a request %s', (_, overrides) => {
    const plan = { ...ringPlan, ...onePlan, ...overrides }
    expect(detect('reply-missing', buggyProgram('reply-missing'), plan)).toBeUndefined()
  })

  it('reply-missing for a late reply', () => {
    const main = (node: Node) => {
      storeOnlyProgram(node)
      node.on('broadcast', (_, message) => {
        node.after(6000, () => node.reply(message, { type: 'broadcast_ok' }))
      })
    }
    expect(detect('reply-missing', main, onePlan)).toBeUndefined()
  })
})
