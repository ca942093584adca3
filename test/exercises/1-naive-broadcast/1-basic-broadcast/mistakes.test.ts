import { describe, expect, it } from 'vitest'
import { acksTheAck } from '../../../../exercises/1-naive-broadcast/1-basic-broadcast/mistakes/acks-the-ack.ts'
import { forgetsValues } from '../../../../exercises/1-naive-broadcast/1-basic-broadcast/mistakes/forgets-values.ts'
import { forwardsToAllNodes } from '../../../../exercises/1-naive-broadcast/1-basic-broadcast/mistakes/forwards-to-all-nodes.ts'
import { readDropsOwnWrites } from '../../../../exercises/1-naive-broadcast/1-basic-broadcast/mistakes/read-drops-own-writes.ts'
import { detectMissingDeduplication } from '../../../../lib/grading/checks/mistakes/missing-deduplication.ts'
import { detectMissingReply } from '../../../../lib/grading/checks/mistakes/missing-reply.ts'
import { detectNoForwarding } from '../../../../lib/grading/checks/mistakes/no-forwarding.ts'
import { detectTypeCoercion } from '../../../../lib/grading/checks/mistakes/type-coercion.ts'
import type { Run } from '../../../../lib/grading/checks/run.ts'
import { fullMeshTopology, gridTopology, ringTopology } from '../../../../lib/grading/scenarios/topologies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import acksTheAckProgram from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/mistakes/acks-the-ack.ts'
import forgetsValuesProgram from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/mistakes/forgets-values.ts'
import forwardsToAll from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/mistakes/forwards-to-all-nodes.ts'
import neverForwards from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/mistakes/never-forwards.ts'
import noDedup from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/mistakes/no-dedup.ts'
import dropsOwnWrites from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/mistakes/read-drops-own-writes.ts'
import replyMissing from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/mistakes/reply-missing.ts'
import stringlyValuesProgram from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/mistakes/stringly-values.ts'
import solution from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/solution.ts'
import { installBroadcastHandlers, storeOnlyProgram } from '../../../support/programs.ts'
import { broadcast, read, simulateProgram, workload } from '../../../support/run.ts'

const ringPlan: Partial<Plan> = {
  topology: ringTopology(6),
  operations: [broadcast(100, 'n1', 1), broadcast(300, 'n2', '1', 'c2'), read(700, 'n3', 'c3')],
  until: 8000,
  caps: { messages: 500 },
}

const requestTypes = ['topology', 'broadcast', 'read']
const detectors: { [slug: string]: (run: Run) => string | undefined } = {
  'acks-the-ack': acksTheAck.evidence,
  'forgets-values': forgetsValues.evidence,
  'no-dedup': (run) => detectMissingDeduplication(run, workload),
  'never-forwards': (run) => detectNoForwarding(run, workload),
  'forwards-to-all-nodes': forwardsToAllNodes.evidence,
  'stringly-values': (run) => detectTypeCoercion(run, workload),
  'reply-missing': (run) => detectMissingReply(run, requestTypes),
  'read-drops-own-writes': readDropsOwnWrites.evidence,
}

describe('the solution', () => {
  it.each(Object.entries(detectors))('is not diagnosed with %s', (_, detect) => {
    expect(detect(simulateProgram(solution, ringPlan))).toBeUndefined()
  })
})

describe('acks-the-ack', () => {
  it('is detected if two nodes keep exchanging acks', () => {
    expect(acksTheAck.evidence(simulateProgram(acksTheAckProgram, ringPlan))).toBeDefined()
  })

  it('is not detected if an ack is acknowledged only once', () => {
    const main = (node: Node) => {
      storeOnlyProgram(node)
      node.on('broadcast', ({ message }) => {
        node.send('n2', { type: 'gossip', message })
        return { type: 'broadcast_ok' }
      })
      node.on('gossip', (_, { src }) => node.send(src, { type: 'ack', remaining: 1 }))
      node.on('ack', ({ remaining }, { src }) => {
        if (remaining > 0) node.send(src, { type: 'ack', remaining: remaining - 1 })
      })
    }
    const run = simulateProgram(main, { operations: [broadcast(100, 'n1', 42)] })
    expect(run.index.serverMessages.map(({ event: { body } }) => body.type)).toEqual(['gossip', 'ack', 'ack'])
    expect(acksTheAck.evidence(run)).toBeUndefined()
  })
})

describe('no-dedup', () => {
  it('is detected if a link carries the same value repeatedly', () => {
    expect(detectMissingDeduplication(simulateProgram(noDedup, ringPlan), workload)).toBeDefined()
  })

  it('is not detected for retries from a timer', () => {
    const main = (node: Node) => {
      storeOnlyProgram(node)
      node.on('broadcast', ({ message }) => {
        if (node.id === 'n1') node.every(50, () => node.send('n2', { type: 'gossip', message }))
        return { type: 'broadcast_ok' }
      })
    }
    expect(detectMissingDeduplication(simulateProgram(main, ringPlan), workload)).toBeUndefined()
  })

  it('is not detected if only repeated client requests are forwarded', () => {
    const main = (node: Node) => {
      storeOnlyProgram(node)
      node.on('broadcast', ({ message }) => {
        if (node.id === 'n1') node.send('n2', { type: 'gossip', message })
        return { type: 'broadcast_ok' }
      })
    }
    const operations = [100, 200, 300, 400].map((at) => broadcast(at, 'n1', 42))
    expect(
      detectMissingDeduplication(simulateProgram(main, { ...ringPlan, operations }), workload),
    ).toBeUndefined()
  })
})

describe('never-forwards', () => {
  it('is detected if the nodes exchange no messages', () => {
    expect(detectNoForwarding(simulateProgram(neverForwards, ringPlan), workload)).toBeDefined()
  })

  it.each<[string, Partial<Plan>]>([
    ['a single node', { topology: { n1: [] }, operations: [broadcast(100, 'n1', 1)] }],
    ['no acknowledged writes', { topology: ringTopology(6), operations: [read(100, 'n1')] }],
  ])('is not detected with %s', (_, plan) => {
    expect(detectNoForwarding(simulateProgram(neverForwards, plan), workload)).toBeUndefined()
  })
})

describe('forwards-to-all-nodes', () => {
  const gridPlan = { topology: gridTopology(5), operations: [broadcast(100, 'n1', 42)] }

  it('is detected if a node sends a value to the whole cluster', () => {
    expect(forwardsToAllNodes.evidence(simulateProgram(forwardsToAll, gridPlan))).toBeDefined()
  })

  it('is not detected on a full mesh', () => {
    const plan = { topology: fullMeshTopology(12), operations: [broadcast(100, 'n1', 1)] }
    expect(forwardsToAllNodes.evidence(simulateProgram(forwardsToAll, plan))).toBeUndefined()
  })

  it('is not detected for a miscalculated neighbor list', () => {
    const main = (node: Node) => {
      const position = Number(node.id.slice(1))
      installBroadcastHandlers(node, (message) => {
        for (const to of [position - 5, position - 1, position + 1, position + 5, position + 6])
          node.send(`n${to}`, { type: 'broadcast', message })
      })
    }
    expect(forwardsToAllNodes.evidence(simulateProgram(main, gridPlan))).toBeUndefined()
  })
})

describe('forgets-values', () => {
  const operations = [100, 1000, 9000].map((at) => broadcast(at, 'n1', 42))
  const plan = { topology: ringTopology(6), operations }

  it('is detected if deduplication expires', () => {
    expect(forgetsValues.evidence(simulateProgram(forgetsValuesProgram, plan))).toBeDefined()
  })

  it('is not detected if the program never deduplicates', () => {
    expect(
      forgetsValues.evidence(simulateProgram(noDedup, { ...plan, caps: { messages: 500 } })),
    ).toBeUndefined()
  })

  it('is not detected if only client requests bypass deduplication', () => {
    const main = (node: Node) => {
      const seen = new Set<Value>()
      storeOnlyProgram(node)
      node.on('broadcast', ({ message }, { src }) => {
        if (!seen.has(message) || src.startsWith('c'))
          for (const peer of plan.topology[node.id] ?? []) node.send(peer, { type: 'broadcast', message })
        seen.add(message)
        return { type: 'broadcast_ok' }
      })
    }
    expect(forgetsValues.evidence(simulateProgram(main, plan))).toBeUndefined()
  })
})

describe('stringly-values', () => {
  it('is detected if a node keeps only one of 1 and "1"', () => {
    expect(detectTypeCoercion(simulateProgram(stringlyValuesProgram, ringPlan), workload)).toBeDefined()
  })

  it('is detected if a number is read back as a string', () => {
    const main = (node: Node) => {
      const seen = new Set<string>()
      node.on('broadcast', ({ message }) => {
        seen.add(String(message))
        return { type: 'broadcast_ok' }
      })
      node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
    }
    const plan = { operations: [broadcast(100, 'n1', 5)] }
    expect(detectTypeCoercion(simulateProgram(main, plan), workload)).toBeDefined()
  })

  it('is not detected for a lost value', () => {
    expect(detectTypeCoercion(simulateProgram(neverForwards, ringPlan), workload)).toBeUndefined()
  })
})

describe('reply-missing', () => {
  it('is detected if a request never gets a reply', () => {
    expect(detectMissingReply(simulateProgram(replyMissing, ringPlan), requestTypes)).toBeDefined()
  })

  it.each<[string, Partial<Plan>]>([
    ['of another type', { operations: [{ at: 100, client: 'c1', node: 'n1', body: { type: 'other' } }] }],
    ['to a node that was down', { faults: [{ kind: 'crash', node: 'n1', at: 50 }] }],
    ['to a node that was paused', { faults: [{ kind: 'pause', node: 'n1', from: 50, to: 9000 }] }],
    ['in a run that hit the event limit', { caps: { events: 20 } }],
  ])('is not detected for a request %s', (_, plan) => {
    const operations = [broadcast(100, 'n1', 1)]
    expect(
      detectMissingReply(simulateProgram(replyMissing, { ...ringPlan, operations, ...plan }), requestTypes),
    ).toBeUndefined()
  })

  it('is not detected for a late reply', () => {
    const main = (node: Node) => {
      storeOnlyProgram(node)
      node.on('broadcast', (_, message) => {
        node.after(6000, () => node.reply(message, { type: 'broadcast_ok' }))
      })
    }
    expect(
      detectMissingReply(simulateProgram(main, { operations: [broadcast(100, 'n1', 1)] }), requestTypes),
    ).toBeUndefined()
  })
})

describe('read-drops-own-writes', () => {
  it('is detected if only the other nodes store the value', () => {
    expect(readDropsOwnWrites.evidence(simulateProgram(dropsOwnWrites, ringPlan))).toBeDefined()
  })

  it('is not detected if no node stores the value', () => {
    const plan = { topology: { n1: [] }, operations: [broadcast(100, 'n1', 1)] }
    expect(readDropsOwnWrites.evidence(simulateProgram(dropsOwnWrites, plan))).toBeUndefined()
  })
})
