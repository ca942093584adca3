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
import forgetful from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/mistakes/forgets-values.ts'
import forwardsToAll from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/mistakes/forwards-to-all-nodes.ts'
import neverForwarding from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/mistakes/never-forwards.ts'
import noDedup from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/mistakes/no-dedup.ts'
import dropsOwn from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/mistakes/read-drops-own-writes.ts'
import replyMissing from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/mistakes/reply-missing.ts'
import stringly from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/mistakes/stringly-values.ts'
import solution from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/solution.ts'
import { installBroadcastHandlers, storeOnlyProgram } from '../../../support/programs.ts'
import { broadcast, read, simulateProgram, workload } from '../../../support/run.ts'

const inRing: Partial<Plan> = {
  topology: ringTopology(6),
  operations: [broadcast(100, 'n1', 1), broadcast(300, 'n2', '1', 'c2'), read(700, 'n3', 'c3')],
  until: 8000,
  caps: { messages: 500 },
}

const types = ['topology', 'broadcast', 'read']
const evidence: { [mistake: string]: (ran: Run) => string | undefined } = {
  'answers answered': (ran) => acksTheAck.evidence(ran),
  'values forgotten': forgetsValues.evidence,
  'values sent again': (ran) => detectMissingDeduplication(ran, workload),
  'values kept back': (ran) => detectNoForwarding(ran, workload),
  'strangers told': forwardsToAllNodes.evidence,
  'numbers and strings mixed': (ran) => detectTypeCoercion(ran, workload),
  'requests left open': (ran) => detectMissingReply(ran, types),
  'own writes dropped': (ran) => readDropsOwnWrites.evidence(ran),
}

describe('against a right program there is no evidence of', () => {
  it.each(Object.entries(evidence))('%s', (_, find) => {
    expect(find(simulateProgram(solution, inRing))).toBeUndefined()
  })
})

describe('acknowledgements that are acknowledged', () => {
  it('are proved by two nodes that keep sending each other the same', () => {
    expect(acksTheAck.evidence(simulateProgram(acksTheAckProgram, inRing))).toMatch(
      /^n\d and n\d sent each other "broadcast_ok" \d+ times, the last at [\d.]+ m?s, each one only because of the one before\.$/,
    )
  })

  it('are not proved by thanks that are returned once', () => {
    const polite = (node: Node) => {
      storeOnlyProgram(node)
      node.on('broadcast', ({ message }) => {
        node.send('n2', { type: 'gossip', message })
        return { type: 'broadcast_ok' }
      })
      node.on('gossip', (_, { src }) => node.send(src, { type: 'thanks', left: 1 }))
      node.on('thanks', ({ left }, { src }) => {
        if (left > 0) node.send(src, { type: 'thanks', left: left - 1 })
      })
    }
    const ran = simulateProgram(polite, { operations: [broadcast(100, 'n1', 42)] })
    expect(ran.index.serverMessages.map(({ event: { body } }) => body.type)).toEqual([
      'gossip',
      'thanks',
      'thanks',
    ])
    expect(acksTheAck.evidence(ran)).toBeUndefined()
  })
})

describe('values that are sent again with every receipt', () => {
  it('are proved by one link that carries the same value over and over', () => {
    expect(detectMissingDeduplication(simulateProgram(noDedup, inRing), workload)).toMatch(
      /^n\d sent 1 to n\d \d+ times, first at 1\d0 ms and last at [\d.]+ m?s, each time because it had received it\.$/,
    )
  })

  it('are not proved by a timer that sends again', () => {
    const retrying = (node: Node) => {
      storeOnlyProgram(node)
      node.on('broadcast', ({ message }) => {
        if (node.id === 'n1') node.every(50, () => node.send('n2', { type: 'gossip', message }))
        return { type: 'broadcast_ok' }
      })
    }
    expect(detectMissingDeduplication(simulateProgram(retrying, inRing), workload)).toBeUndefined()
  })

  it('are not proved by a node that passes on what clients say, each time, and nothing else', () => {
    const oneHop = (node: Node) => {
      storeOnlyProgram(node)
      node.on('broadcast', ({ message }) => {
        if (node.id === 'n1') node.send('n2', { type: 'gossip', message })
        return { type: 'broadcast_ok' }
      })
    }
    const operations = [100, 200, 300, 400].map((at) => broadcast(at, 'n1', 42))
    expect(
      detectMissingDeduplication(simulateProgram(oneHop, { ...inRing, operations }), workload),
    ).toBeUndefined()
  })
})

describe('values that are never passed on', () => {
  it('are proved by a run without a message between nodes', () => {
    expect(detectNoForwarding(simulateProgram(neverForwarding, inRing), workload)).toBe(
      'n1 acknowledged 1, and in the whole run not one of the 6 nodes sent another a message.',
    )
  })

  it.each<[string, Partial<Plan>]>([
    ['of a node alone', { topology: { n1: [] }, operations: [broadcast(100, 'n1', 1)] }],
    ['in which nothing was acknowledged', { topology: ringTopology(6), operations: [read(100, 'n1')] }],
  ])('are not proved by a run %s', (_, plan) => {
    expect(detectNoForwarding(simulateProgram(neverForwarding, plan), workload)).toBeUndefined()
  })
})

describe('a topology that is ignored', () => {
  const inGrid = { topology: gridTopology(5), operations: [broadcast(100, 'n1', 42)] }

  it('is proved by a node that sends a value to everybody', () => {
    expect(forwardsToAllNodes.evidence(simulateProgram(forwardsToAll, inGrid))).toBe(
      'c1 sent n1 42 at 100 ms, and n1 sent it to all 24 other nodes. Its neighbours are n2 and n6 alone.',
    )
  })

  it('is not proved where everybody is a neighbour', () => {
    const plan = { topology: fullMeshTopology(12), operations: [broadcast(100, 'n1', 1)] }
    expect(forwardsToAllNodes.evidence(simulateProgram(forwardsToAll, plan))).toBeUndefined()
  })

  it('is not proved by neighbours worked out wrongly', () => {
    const counting = (node: Node) => {
      const place = Number(node.id.slice(1))
      installBroadcastHandlers(node, (message) => {
        for (const to of [place - 5, place - 1, place + 1, place + 5, place + 6])
          node.send(`n${to}`, { type: 'broadcast', message })
      })
    }
    expect(forwardsToAllNodes.evidence(simulateProgram(counting, inGrid))).toBeUndefined()
  })
})

describe('values that are forgotten', () => {
  const thrice = [100, 1000, 9000].map((at) => broadcast(at, 'n1', 42))
  const plan = { topology: ringTopology(6), operations: thrice }

  it('are proved by a node that knew one for a while', () => {
    expect(forgetsValues.evidence(simulateProgram(forgetful, plan))).toBe(
      'n5 got 42 at 120 ms and passed it on. When it came again, at 140 ms, n5 knew it; when it came at 1.02 s, n5 passed it on as if it were new.',
    )
  })

  it('are not proved by a program that passes everything on, and never knew any', () => {
    expect(
      forgetsValues.evidence(simulateProgram(noDedup, { ...plan, caps: { messages: 500 } })),
    ).toBeUndefined()
  })

  it('are not proved by one that passes on whatever a client says, known or not', () => {
    const obliging = (node: Node) => {
      const seen = new Set<Value>()
      storeOnlyProgram(node)
      node.on('broadcast', ({ message }, { src }) => {
        if (!seen.has(message) || src.startsWith('c'))
          for (const peer of plan.topology[node.id] ?? []) node.send(peer, { type: 'broadcast', message })
        seen.add(message)
        return { type: 'broadcast_ok' }
      })
    }
    expect(forgetsValues.evidence(simulateProgram(obliging, plan))).toBeUndefined()
  })
})

describe('numbers and strings that are mixed', () => {
  it('are proved by a node that keeps one of the two only', () => {
    expect(detectTypeCoercion(simulateProgram(stringly, inRing), workload)).toBe(
      'n2 was sent "1" and 1, and kept only 1.',
    )
  })

  it('are proved by a value that comes back as the other', () => {
    const asText = (node: Node) => {
      const seen = new Set<string>()
      node.on('broadcast', ({ message }) => {
        seen.add(String(message))
        return { type: 'broadcast_ok' }
      })
      node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
    }
    const plan = { operations: [broadcast(100, 'n1', 5)] }
    expect(detectTypeCoercion(simulateProgram(asText, plan), workload)).toBe(
      '5 came from a client, and at 100 ms n1 had "5" instead.',
    )
  })

  it('are not proved by a value that is simply lost', () => {
    expect(detectTypeCoercion(simulateProgram(neverForwarding, inRing), workload)).toBeUndefined()
  })
})

describe('a request that is left open', () => {
  it('is proved by the first one that was never answered', () => {
    expect(detectMissingReply(simulateProgram(replyMissing, inRing), types)).toBe(
      'c1 sent n1 a "broadcast" at 100 ms, and n1 never answered it.',
    )
  })

  it.each<[string, Partial<Plan>]>([
    ['of another type', { operations: [{ at: 100, client: 'c1', node: 'n1', body: { type: 'other' } }] }],
    ['to a node that was down', { faults: [{ kind: 'crash', node: 'n1', at: 50 }] }],
    ['to a node that was paused', { faults: [{ kind: 'pause', node: 'n1', from: 50, to: 9000 }] }],
    ['that a cap cut short', { caps: { events: 20 } }],
  ])('is not proved by one %s', (_, plan) => {
    const operations = [broadcast(100, 'n1', 1)]
    expect(
      detectMissingReply(simulateProgram(replyMissing, { ...inRing, operations, ...plan }), types),
    ).toBeUndefined()
  })

  it('is not proved by an answer that only came too late', () => {
    const slow = (node: Node) => {
      storeOnlyProgram(node)
      node.on('broadcast', (_, message) => {
        node.after(6000, () => node.reply(message, { type: 'broadcast_ok' }))
      })
    }
    expect(
      detectMissingReply(simulateProgram(slow, { operations: [broadcast(100, 'n1', 1)] }), types),
    ).toBeUndefined()
  })
})

describe('own writes that are dropped', () => {
  it('are proved by a node that others have the value from', () => {
    expect(readDropsOwnWrites.evidence(simulateProgram(dropsOwn, inRing))).toBe(
      'n1 acknowledged 1 and passed it on; 5 other nodes came to show it, n1 itself never did.',
    )
  })

  it('are not proved by a value that nobody ever showed', () => {
    const plan = { topology: { n1: [] }, operations: [broadcast(100, 'n1', 1)] }
    expect(readDropsOwnWrites.evidence(simulateProgram(dropsOwn, plan))).toBeUndefined()
  })
})
