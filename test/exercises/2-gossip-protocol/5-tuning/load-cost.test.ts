import { describe, expect, it } from 'vitest'
import {
  checkLatency,
  checkMessagesPerOp,
  measureCost,
} from '../../../../exercises/2-gossip-protocol/5-tuning/checks/load-cost.ts'
import { unbatchedFlooding } from '../../../../exercises/2-gossip-protocol/5-tuning/mistakes/floods.ts'
import { excessiveHopDelay } from '../../../../exercises/2-gossip-protocol/5-tuning/mistakes/too-lazy.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers, storeOnlyProgram } from '../../../support/programs.ts'
import { broadcast, read, simulateProgram, workload } from '../../../support/run.ts'

const nodes = ['n1', 'n2', 'n3', 'n4']
/** Alternates between broadcasts to n1 and reads from n2, 10 ms apart. */
const load: Partial<Plan> = {
  nodes,
  operations: Array.from({ length: 500 }, (_, index) =>
    index % 2 === 0
      ? broadcast(10 * index, 'n1', 1000 + index, `c${index + 1}`)
      : read(10 * index, 'n2', `c${index + 1}`),
  ),
  until: 8000,
}

/** Sends each client value to all peers after a delay. */
const createSender = (waitMs: number, extraDelayMs: (message: Value) => number = () => 0): ProgramMain => {
  return (node: Node) => {
    installBroadcastHandlers(node, (message, src) => {
      if (node.peers.includes(src)) return
      const send = () => {
        for (const peer of node.peers) node.send(peer, { type: 'broadcast', message })
      }
      if (waitMs === 0) send()
      else node.after(waitMs + extraDelayMs(message), send)
    })
  }
}
const runSender = (waitMs: number, overrides: Partial<Plan> = {}) =>
  simulateProgram(createSender(waitMs), { ...load, ...overrides })
const limits = { medianMs: 100, maxMs: 200 }

describe('measureCost', () => {
  it('reports messages per operation and propagation latency', () => {
    expect(measureCost(runSender(50), workload)).toEqual({
      operations: 500,
      messages: 750,
      perOp: 1.5,
      medianMs: 60,
      maxMs: 60,
    })
  })

  it('returns undefined for fewer than 500 operations', () => {
    const run = runSender(0, { operations: load.operations?.slice(0, 499) ?? [] })
    expect(measureCost(run, workload)).toBeUndefined()
    expect(checkMessagesPerOp(run, workload, 1)).toEqual({ kind: 'holds' })
  })

  it('excludes messages sent more than two seconds after the last operation', () => {
    const chatty: ProgramMain = (node) => {
      createSender(0)(node)
      node.after(7000, () => node.send(node.peers[0] ?? '', { type: 'late' }))
    }
    expect(measureCost(simulateProgram(chatty, load), workload)?.messages).toBe(750)
  })
})

describe('checkMessagesPerOp', () => {
  it('passes below the limit', () => {
    expect(checkMessagesPerOp(runSender(0), workload, 1.51)).toEqual({ kind: 'holds' })
  })

  it('fails at the limit', () => {
    const failure = expectFailure(checkMessagesPerOp(runSender(0), workload, 1.5))
    expect(failure).toMatchObject({ reason: 'too-many-messages', actual: 1.5, steps: [{ node: 'n1' }] })
  })
})

describe('checkLatency', () => {
  it('passes below both limits', () => {
    expect(checkLatency(runSender(50), workload, limits)).toEqual({ kind: 'holds' })
  })

  it.each([
    [100, limits],
    [50, { medianMs: 100, maxMs: 60 }],
  ])('fails with a %i ms delay and limits %j', (waitMs, caseLimits) => {
    expect(checkLatency(runSender(waitMs), workload, caseLimits)).toMatchObject({
      reason: 'latency-too-high',
      actual: { medianMs: waitMs + 10, maxMs: waitMs + 10 },
      steps: [{ value: 1000 }, { node: 'n1', at: 0 }, { link: { from: 'n1', to: 'n2' }, at: waitMs + 10 }],
    })
  })

  it('measures from the request, even if all nodes reveal the value simultaneously', () => {
    const program: ProgramMain = (node) => {
      const visible = new Set<Value>()
      const revealAt = (message: Value, at: number) => node.after(at - node.now(), () => visible.add(message))
      node.on('broadcast', ({ message }) => {
        const at = node.now() + 300
        for (const peer of node.peers) node.send(peer, { type: 'gossip', message, at })
        revealAt(message, at)
        return { type: 'broadcast_ok' }
      })
      node.on('gossip', ({ message, at }) => void revealAt(message, at))
      node.on('read', () => ({ type: 'read_ok', messages: [...visible] }))
    }
    const failure = expectFailure(checkLatency(simulateProgram(program, load), workload, limits))
    expect(failure.actual).toEqual({ medianMs: 300, maxMs: 300 })
  })

  it('fails when a value never reaches a node', () => {
    expect(checkLatency(simulateProgram(storeOnlyProgram, load), workload, limits)).toMatchObject({
      reason: 'incomplete-propagation',
      steps: [{ value: 1000 }, { kind: 'missing', node: 'n2' }],
    })
  })
})

describe('mistake detection', () => {
  const findDelays = (run: ReturnType<typeof runSender>) => {
    const finding = checkLatency(run, workload, { medianMs: 400, maxMs: 600 })
    if (finding.kind !== 'fails') throw new Error('expected the latency check to fail')
    return [...excessiveHopDelay.evidence(run, finding)]
  }

  it('detects too-lazy when a node holds the slowest value', () => {
    expect(findDelays(runSender(500))).toHaveLength(1)
  })

  it('does not report too-lazy when the time is spent in the network', () => {
    expect(findDelays(runSender(0, { latency: { kind: 'constant', ms: 700 } }))).toEqual([])
  })

  it('detects floods when every node forwards each value to all peers', () => {
    const flooding: ProgramMain = (node) => {
      installBroadcastHandlers(node, (message) => {
        for (const peer of node.peers) node.send(peer, { type: 'broadcast', message })
      })
    }
    expect([...unbatchedFlooding.evidence(simulateProgram(flooding, load))]).not.toEqual([])
    expect([...unbatchedFlooding.evidence(runSender(0))]).toEqual([])
  })
})
