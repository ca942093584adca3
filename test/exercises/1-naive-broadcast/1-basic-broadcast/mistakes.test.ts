import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/1-naive-broadcast/1-basic-broadcast/grader/grader.ts'
import { missingReply } from '../../../../lib/rules/mistakes/missing-reply.ts'
import { fullMeshTopology, gridTopology, ringTopology } from '../../../../lib/rules/scenarios/topologies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers, storeOnlyProgram } from '../../../support/programs.ts'
import { broadcast, read, request, simulateProgram } from '../../../support/run.ts'
import {
  buildScenarioPlan,
  createEvidenceFinder,
  findFailedChecks,
  loadBuggyPrograms,
} from '../../../support/task-grading.ts'

// 1.1 doesn't list missing-reply, but testing that detector takes a cluster, which 0.1 lacks.
const evidence = createEvidenceFinder({ ...grader, mistakes: [...grader.mistakes, missingReply] })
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

/** Also sends each value in a loop, which can exhaust a cap. */
const neverAcks = (node: Node) => {
  storeOnlyProgram(node)
  node.on('broadcast', ({ message }) => node.send('n2', { type: 'broadcast', message }))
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

describe('diagnosis does not report', () => {
  it.each<[string, string, Partial<Plan>]>([
    ['never-forwards', 'there is a single node', singleNodePlan],
    [
      'never-forwards',
      'no write is acknowledged',
      { topology: ringTopology(6), operations: [read(100, 'n1')] },
    ],
    ['ignores-topology', 'the topology is a full mesh', { ...onePlan, topology: fullMeshTopology(12) }],
  ])('%s in its example program if %s', (slug, _, plan) => {
    expect(detect(slug, buggyProgram(slug), plan)).toBeUndefined()
  })

  it('ack-loop if an ack is acknowledged only once', () => {
    const main = (node: Node) => {
      const seen = installBroadcastHandlers(node, (message) => node.send('n2', { type: 'gossip', message }))
      node.on('gossip', ({ message }, { src }) => {
        seen.add(message)
        node.send(src, { type: 'ack', remaining: 1 })
      })
      node.on('ack', ({ remaining }, { src }) => {
        if (remaining > 0) node.send(src, { type: 'ack', remaining: remaining - 1 })
      })
    }
    const run = simulateProgram(main, onePlan)
    expect(run.messages().map(({ event: { body } }) => body.type)).toEqual(['gossip', 'ack', 'ack'])
    expect(evidence('ack-loop', run)).toBeUndefined()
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

  it('ignores-topology for a miscalculated neighbor list', () => {
    const main = (node: Node) => {
      const position = Number(node.id.slice(1))
      installBroadcastHandlers(node, (message) => {
        for (const to of [position - 5, position - 1, position + 1, position + 5, position + 6])
          node.send(`n${to}`, { type: 'broadcast', message })
      })
    }
    expect(detect('ignores-topology', main, gridPlan)).toBeUndefined()
  })

  it('evicts-seen-values if only client requests bypass deduplication', () => {
    const main = (node: Node) => {
      const forward = (message: Value) => {
        for (const peer of ringTopology(6)[node.id] ?? []) node.send(peer, { type: 'broadcast', message })
      }
      installBroadcastHandlers(node, forward)
      node.filter(({ src, body }) => {
        if (body.type === 'broadcast' && src.startsWith('c')) forward(body.message)
        return true
      })
    }
    const run = simulateProgram(main, buildScenarioPlan(grader, 'late-duplicates'))
    expect(findFailedChecks(grader, run)).toEqual(['forwards'])
    expect(evidence('evicts-seen-values', run)).toBeUndefined()
  })

  it.each<[string, Partial<Plan>]>([
    ['of another type', { operations: [request(100, 'n1', 'other')] }],
    ['to a node that was down', { faults: [{ kind: 'crash', node: 'n1', at: 50 }] }],
    ['to a node that was paused', { faults: [{ kind: 'pause', node: 'n1', from: 50, to: 9000 }] }],
    ['in a run that hit the event limit', { caps: { events: 20 } }],
  ])('missing-reply for a request %s', (_, overrides) => {
    const plan = { ...ringPlan, ...onePlan, ...overrides }
    expect(detect('missing-reply', neverAcks, plan)).toBeUndefined()
  })

  it('missing-reply for a late reply', () => {
    const main = (node: Node) => {
      storeOnlyProgram(node)
      node.on('broadcast', (_, message) => {
        node.after(6000, () => node.reply(message, { type: 'broadcast_ok' }))
      })
    }
    expect(detect('missing-reply', main, onePlan)).toBeUndefined()
  })
})
