import { describe, expect, it } from 'vitest'
import {
  beatsFloodingBy,
  flushesInTime,
  keepsAckedValues,
  sendsOnlyBatches,
} from '../../../../exercises/1-naive-broadcast/4-batching/grader/checks.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import { findCauseStep } from '../../../../lib/rules/checks/steps.ts'
import { fullMeshTopology, lineTopology } from '../../../../lib/rules/scenarios/topologies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Json } from '../../../../lib/simulator/protocol/message.ts'
import type { Plan, PlannedOperation } from '../../../../lib/simulator/trace/plan.ts'
import resetsTimer from '../../../../solutions/1-naive-broadcast/4-batching/mistakes/timer-reset-starvation.ts'
import correctProgram from '../../../../solutions/1-naive-broadcast/4-batching/variants/fixed-interval.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import {
  ignoresBroadcasts,
  installBroadcastHandlers,
  sendOnceProgram,
  storeOnlyProgram,
} from '../../../support/programs.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'
import { noBatching } from './unbatched.ts'

/** Sends n2 the same batch for every broadcast. */
const sendBatch =
  (messages: Json): ProgramMain =>
  (node: Node) => {
    installBroadcastHandlers(node, () => node.send('n2', { type: 'batch', messages }))
    node.on('configure', () => ({ type: 'configure_ok' }))
  }

const simulate = (main: ProgramMain) =>
  simulateProgram(main, { operations: [broadcast(100, 'n1', 42)], until: 1000 })

/** Forwards each value in the given message type and field. */
const forwardAs = (type: string, field: string): ProgramMain => {
  return (node) => {
    const seen = installBroadcastHandlers(node, (message, src) => {
      const other = node.id === 'n1' ? 'n2' : 'n1'
      if (src !== other) node.send(other, { type, messages: [], [field]: [message] })
    })
    node.on(type, (body) => {
      for (const value of body[field]) seen.add(value)
    })
  }
}

describe('batch contents', () => {
  it('accepts max_batch values', () => {
    expect(applyRule(sendsOnlyBatches, simulate(sendBatch([1, 2, 3, 4, 5, 6, 7, 8, 9, 10])))).toEqual({
      kind: 'holds',
    })
  })

  it('rejects more than max_batch values', () => {
    expect(
      applyRule(sendsOnlyBatches, simulate(sendBatch([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]))),
    ).toMatchObject({
      reason: 'batch-too-large',
      expected: 10,
      actual: 11,
      steps: [{ at: 100, link: { from: 'n1', to: 'n2' } }],
    })
  })

  it("uses the sender's configured limit", () => {
    const body = { type: 'configure', max_batch: 2, max_delay_ms: 5 }
    const operations = [{ at: 50, client: 'c2', node: 'n1', body }, broadcast(100, 'n1', 42)]
    const run = simulateProgram(sendBatch([1, 2, 3]), { operations, until: 1000 })
    expect(applyRule(sendsOnlyBatches, run)).toMatchObject({
      reason: 'batch-too-large',
      expected: 2,
      actual: 3,
    })
  })

  it.each<[string, Json, object]>([
    ['a non-array', 42, { reason: 'malformed-batch', at: 100 }],
    ['an array of objects', [{ value: 42 }], { reason: 'malformed-batch', at: 100 }],
  ])('rejects %s', (_, messages, failure) => {
    expect(applyRule(sendsOnlyBatches, simulate(sendBatch(messages)))).toMatchObject(failure)
  })
})

describe('the source of a value', () => {
  it('accepts values sent in a batch', () => {
    expect(applyRule(sendsOnlyBatches, simulate(forwardAs('batch', 'messages')))).toEqual({ kind: 'holds' })
  })

  it.each([
    ['forward', 'messages'],
    ['batch', 'more'],
  ])('rejects values sent with type "%s" in field "%s"', (type, field) => {
    expect(applyRule(sendsOnlyBatches, simulate(forwardAs(type, field)))).toMatchObject({
      reason: 'value-outside-batch',
      at: 110,
      actual: { type, [field]: [42] },
      steps: [{ node: 'n1', value: 42 }],
    })
  })

  it('accepts a batched value that is stored when a later message arrives', () => {
    const main: ProgramMain = (node) => {
      const [stored, pending] = [installBroadcastHandlers(node), new Set<number>()]
      node.on('broadcast', ({ message }) => {
        stored.add(message)
        node.send('n2', { type: 'batch', messages: [message] })
        node.send('n2', { type: 'commit' })
      })
      node.on('batch', ({ messages }) => pending.add(messages[0]) && undefined)
      node.on('commit', () => {
        for (const value of pending) stored.add(value)
      })
    }
    expect(applyRule(sendsOnlyBatches, simulate(main))).toEqual({ kind: 'holds' })
  })
})

const burst = (size: number, at = 100): PlannedOperation[] =>
  Array.from({ length: size }, (_, index) => broadcast(at, 'n1', index, `c${index + 1}`))

const simulatePair = (main: ProgramMain, operations: PlannedOperation[]) =>
  simulateProgram(main, { topology: lineTopology(2), operations, until: 5000 })

/** n1 flushes `ms` after its first value, and resends everything 900 ms later. */
const flushAfter = (ms: number): ProgramMain => {
  return (node) => {
    const seen = installBroadcastHandlers(node, () => {
      if (node.id !== 'n1' || seen.size > 1) return
      node.after(ms, () => node.send('n2', { type: 'batch', messages: [...seen] }))
      node.after(ms + 900, () => node.send('n2', { type: 'batch', messages: [...seen] }))
    })
    node.on('batch', ({ messages }) => {
      for (const value of messages) seen.add(value)
      // A late duplicate, which the check should ignore.
      node.after(400, () => node.send('n1', { type: 'batch', messages }))
    })
  }
}

describe('flushesInTime', () => {
  it.each([1, 50, 51])('accepts a flush after %i ms', (ms) => {
    expect(applyRule(flushesInTime, simulatePair(flushAfter(ms), burst(1)))).toEqual({ kind: 'holds' })
  })

  it('rejects a flush later than max_delay_ms plus the tolerance', () => {
    expect(applyRule(flushesInTime, simulatePair(flushAfter(52), burst(1)))).toMatchObject({
      reason: 'flush-too-late',
      at: 150,
      value: 0,
      expected: 50,
      actual: 52,
      steps: [{ at: 100 }, { at: 152, link: { from: 'n1', to: 'n2' } }],
    })
  })

  it("uses the node's configured delay", () => {
    const body = { type: 'configure', max_batch: 10, max_delay_ms: 20 }
    const operations = [{ at: 50, client: 'c9', node: 'n1', body }, ...burst(1)]
    const main: ProgramMain = (node) => {
      flushAfter(50)(node)
      node.on('configure', () => ({ type: 'configure_ok' }))
    }
    expect(applyRule(flushesInTime, simulatePair(main, operations))).toMatchObject({
      expected: 20,
      actual: 50,
    })
  })

  it('points to the last arrival during the delay', () => {
    const operations = [broadcast(100, 'n1', 1, 'c1'), broadcast(140, 'n1', 2, 'c2')]
    expect(applyRule(flushesInTime, simulatePair(resetsTimer, operations))).toMatchObject({
      steps: [{ kind: 'learn' }, { kind: 'deliver', at: 140 }, { kind: 'send', at: 190 }],
    })
  })

  it("doesn't require every node to relay a value", () => {
    const run = simulateProgram(correctProgram, {
      topology: fullMeshTopology(5),
      operations: burst(30),
      until: 5000,
    })
    expect(applyRule(flushesInTime, run)).toEqual({ kind: 'holds' })
  })
})

const simulateMesh = (main: ProgramMain, values: number) =>
  simulateProgram(main, {
    topology: fullMeshTopology(5),
    operations: Array.from({ length: values }, (_, index) =>
      broadcast(100 + index, `n${1 + (index % 5)}`, index + 1000, `c${index + 1}`),
    ),
    until: 3000,
  })

describe('beatsFloodingBy', () => {
  it('accepts a program that batches', () => {
    expect(applyRule(beatsFloodingBy(3), simulateMesh(correctProgram, 100))).toEqual({ kind: 'holds' })
  })

  it('rejects one value per batch', () => {
    expect(applyRule(beatsFloodingBy(3), simulateMesh(noBatching, 100))).toMatchObject({
      reason: 'too-many-forwards',
      expected: 533,
      actual: 1600,
    })
  })

  it('accepts exactly the cost of flooding if the factor is 1', () => {
    expect(applyRule(beatsFloodingBy(1), simulateMesh(noBatching, 100))).toEqual({ kind: 'holds' })
  })

  it('applies only if there are enough values to fill a batch', () => {
    expect(applyRule(beatsFloodingBy(3), simulateMesh(noBatching, 9))).toEqual({ kind: 'holds' })
    expect(applyRule(beatsFloodingBy(3), simulateMesh(noBatching, 10)).kind).toBe('fails')
  })

  it('ignores replies', () => {
    const usesRpc: ProgramMain = (node) => {
      installBroadcastHandlers(node, (message) => {
        for (const peer of node.peers) node.rpc(peer, { type: 'batch', messages: [message] }).catch(() => {})
      })
      node.on('batch', () => ({ type: 'batch_ok' }))
    }
    expect(applyRule(beatsFloodingBy(4), simulateMesh(usesRpc, 10))).toEqual({ kind: 'holds' })
    expect(applyRule(beatsFloodingBy(5), simulateMesh(usesRpc, 10)).kind).toBe('fails')
  })
})

const crashPlan: Partial<Plan> = {
  topology: { n1: ['n2'], n2: ['n1'] },
  operations: [broadcast(100, 'n1', 42)],
  faults: [{ kind: 'crash', node: 'n1', at: 101 }],
  until: 1000,
}

describe('keepsAckedValues', () => {
  it('accepts a value that was forwarded before the crash', () => {
    expect(applyRule(keepsAckedValues, simulateProgram(sendOnceProgram, crashPlan))).toEqual({
      kind: 'holds',
    })
  })

  it('rejects an acknowledged value that was only stored locally', () => {
    const failure = expectFailure(applyRule(keepsAckedValues, simulateProgram(storeOnlyProgram, crashPlan)))
    expect(failure).toMatchObject({ reason: 'acked-value-lost', at: 101, value: 42 })
    expect(findCauseStep(failure.steps)).toMatchObject({ kind: 'missing', link: { from: 'n1', to: 'n2' } })
  })

  it('allows an unacknowledged value to be lost', () => {
    expect(applyRule(keepsAckedValues, simulateProgram(ignoresBroadcasts, crashPlan))).toEqual({
      kind: 'holds',
    })
  })
})

describe('a timer that outlives a configure', () => {
  it.each([
    { flushesFullBatch: true, kind: 'fails' },
    { flushesFullBatch: false, kind: 'holds' },
  ])('may delay a new value only if a batch still waits for it: %j', ({ flushesFullBatch, kind }) => {
    const main: ProgramMain = (node) => {
      const buffer: Json[] = []
      const flush = () => {
        while (buffer.length > 0) node.send('n2', { type: 'batch', messages: buffer.splice(0, 2) })
      }
      installBroadcastHandlers(node, (message) => {
        if (buffer.push(message) === 2 && flushesFullBatch) flush()
      })
      node.on('configure', () => ({ type: 'configure_ok' }))
      node.on('batch', () => {})
      node.after(550, flush)
    }
    const configure = (at: number, delayMs: number) => ({
      ...broadcast(at, 'n1', 0),
      body: { type: 'configure', max_batch: 2, max_delay_ms: delayMs },
    })
    const operations = [
      configure(50, 500),
      broadcast(100, 'n1', 41),
      broadcast(110, 'n1', 42),
      configure(150, 10),
      broadcast(160, 'n1', 43),
    ]
    expect(applyRule(flushesInTime, simulateProgram(main, { operations, until: 1000 })).kind).toBe(kind)
  })
})
