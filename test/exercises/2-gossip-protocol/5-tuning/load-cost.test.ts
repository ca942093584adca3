import { describe, expect, it } from 'vitest'
import {
  judgeLatency,
  limitsCost,
  limitsLatency,
  measureCost,
} from '../../../../exercises/2-gossip-protocol/5-tuning/grader/checks.ts'
import grader from '../../../../exercises/2-gossip-protocol/5-tuning/grader/grader.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import type { Run } from '../../../../lib/rules/checks/run.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers, storeOnlyProgram } from '../../../support/programs.ts'
import { broadcast, read, simulateProgram } from '../../../support/run.ts'
import { detectMistakes } from '../../../support/task-grading.ts'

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
const checkCost = (run: Run, limit: number) => applyRule(() => limitsCost(run, limit), run)

describe('measureCost', () => {
  it('reports messages per operation and propagation latency', () => {
    const run = runSender(50)
    expect(measureCost(run)).toMatchObject({ requests: 500, messages: 750, perOp: 1.5 })
    expect(judgeLatency(run)).toMatchObject({ medianMs: 60, maxMs: 60 })
  })

  it('is not judged for fewer than 500 operations', () => {
    const run = runSender(0, { operations: load.operations?.slice(0, 499) ?? [] })
    expect(checkCost(run, 1)).toEqual({ kind: 'holds' })
  })

  it('excludes messages sent more than a tenth of the load after the last operation', () => {
    const chatty: ProgramMain = (node) => {
      createSender(0)(node)
      node.after(5500, () => node.send(node.peers[0] ?? '', { type: 'late' }))
    }
    expect(measureCost(simulateProgram(chatty, load)).messages).toBe(750)
  })
})

describe('limitsCost', () => {
  it('passes below the limit', () => {
    expect(checkCost(runSender(0), 1.51)).toEqual({ kind: 'holds' })
  })

  it('fails at the limit', () => {
    const failure = expectFailure(checkCost(runSender(0), 1.5))
    expect(failure).toMatchObject({ reason: 'too-many-messages', actual: 1.5, steps: [{ node: 'n1' }] })
  })
})

describe('limitsLatency', () => {
  it('passes below both limits', () => {
    expect(applyRule(limitsLatency, runSender(389))).toEqual({ kind: 'holds' })
  })

  it('fails when the median reaches its limit', () => {
    expect(applyRule(limitsLatency, runSender(390))).toMatchObject({
      reason: 'latency-too-high',
      actual: { medianMs: 400, maxMs: 400 },
      steps: [{ value: 1000 }, { node: 'n1', at: 0 }, { link: { from: 'n1', to: 'n2' }, at: 400 }],
    })
  })

  it('fails when one value reaches the maximum', () => {
    const run = simulateProgram(
      createSender(50, (message) => (message === 1002 ? 540 : 0)),
      load,
    )
    expect(applyRule(limitsLatency, run)).toMatchObject({ actual: { medianMs: 60, maxMs: 600 }, at: 620 })
  })

  it('shows the first value over the limit instead of the slowest, and blames its timer', () => {
    const delays: Record<Value, number> = { 1002: 560, 1200: 900 }
    const run = simulateProgram(
      createSender(50, (message) => delays[message] ?? 0),
      load,
    )
    const { shownAs } = expectFailure(applyRule(limitsLatency, run))
    expect(shownAs?.steps.find(({ isCause }) => isCause)).toMatchObject({
      kind: 'send',
      value: 1002,
      at: 630,
    })
  })

  it('measures from the request, even if all nodes reveal the value simultaneously', () => {
    const program: ProgramMain = (node) => {
      const visible = new Set<Value>()
      const revealAt = (message: Value, at: number) => node.after(at - node.now(), () => visible.add(message))
      node.on('broadcast', ({ message }) => {
        const at = node.now() + 500
        for (const peer of node.peers) node.send(peer, { type: 'gossip', message, at })
        revealAt(message, at)
        return { type: 'broadcast_ok' }
      })
      node.on('gossip', ({ message, at }) => void revealAt(message, at))
      node.on('read', () => ({ type: 'read_ok', messages: [...visible] }))
    }
    const failure = expectFailure(applyRule(limitsLatency, simulateProgram(program, load)))
    expect(failure.actual).toEqual({ medianMs: 500, maxMs: 500 })
  })

  it('fails when a value never reaches a node', () => {
    expect(applyRule(limitsLatency, simulateProgram(storeOnlyProgram, load))).toMatchObject({
      reason: 'incomplete-propagation',
      steps: [{ value: 1000 }, { kind: 'missing', node: 'n2' }],
    })
  })
})

describe('mistake detection', () => {
  const hopDelay = grader.mistakes.find(({ slug }) => slug === 'excessive-hop-delay')
  const findDelays = (run: ReturnType<typeof runSender>) => {
    const finding = applyRule(limitsLatency, run)
    if (finding.kind !== 'fails') throw new Error('expected the latency check to fail')
    return [...(hopDelay?.evidence(run, finding) ?? [])]
  }

  it('detects excessive-hop-delay when a node holds the slowest value', () => {
    expect(findDelays(runSender(500))).toHaveLength(1)
  })

  it('does not report excessive-hop-delay when the time is spent in the network', () => {
    expect(findDelays(runSender(0, { latency: { kind: 'constant', ms: 700 } }))).toEqual([])
  })

  it('detects unbatched-flooding when every node forwards each value to all peers', () => {
    const flooding: ProgramMain = (node) => {
      installBroadcastHandlers(node, (message) => {
        for (const peer of node.peers) node.send(peer, { type: 'broadcast', message })
      })
    }
    expect(detectMistakes(grader, simulateProgram(flooding, load))).toContain('unbatched-flooding')
    expect(detectMistakes(grader, runSender(0))).toEqual([])
  })
})
