import { describe, expect, it } from 'vitest'
import {
  costOf,
  fewMessages,
  spreadsFast,
} from '../../../../exercises/2-gossip-protocol/5-tuning/checks/load-cost.ts'
import { floods } from '../../../../exercises/2-gossip-protocol/5-tuning/mistakes/floods.ts'
import { tooLazy } from '../../../../exercises/2-gossip-protocol/5-tuning/mistakes/too-lazy.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers, storeOnlyProgram } from '../../../support/programs.ts'
import { broadcast, read, simulateProgram, workload } from '../../../support/run.ts'

const nodes = ['n1', 'n2', 'n3', 'n4']
/** 250 broadcasts at n1 and as many reads, one of them every 10 ms. */
const load: Partial<Plan> = {
  nodes,
  operations: Array.from({ length: 500 }, (_, index) =>
    index % 2 === 0
      ? broadcast(10 * index, 'n1', 1000 + index, `c${index + 1}`)
      : read(10 * index, 'n2', `c${index + 1}`),
  ),
  until: 8000,
}

/** Tells all others after so long, each value by itself, and some of them later. */
const teller = (waitMs: number, more: (message: Value) => number = () => 0): ProgramMain => {
  return (node: Node) => {
    installBroadcastHandlers(node, (message, src) => {
      if (node.peers.includes(src)) return
      const tell = () => {
        for (const peer of node.peers) node.send(peer, { type: 'broadcast', message })
      }
      if (waitMs === 0) tell()
      else node.after(waitMs + more(message), tell)
    })
  }
}
const limits = { medianMs: 100, maxMs: 200 }

describe('the cost of a load', () => {
  it('counts messages for each operation, and the time to the last node', () => {
    expect(costOf(simulateProgram(teller(50), load), workload)).toEqual({
      ...{ operations: 500, messages: 750, perOp: 1.5, medianMs: 60, maxMs: 60 },
    })
  })

  it('is none for a few operations', () => {
    const few = simulateProgram(teller(0), { ...load, operations: load.operations?.slice(0, 499) ?? [] })
    expect(costOf(few, workload)).toBeUndefined()
    expect(fewMessages(few, workload, 1)).toEqual({ kind: 'holds' })
  })

  it('leaves out what comes later than two seconds after the last operation', () => {
    const chatty: ProgramMain = (node) => {
      teller(0)(node)
      node.after(7000, () => node.send(node.peers[0] ?? '', { type: 'late' }))
    }
    expect(costOf(simulateProgram(chatty, load), workload)?.messages).toBe(750)
  })
})

describe('few messages', () => {
  it('hold below the limit', () => {
    expect(fewMessages(simulateProgram(teller(0), load), workload, 1.51)).toEqual({ kind: 'holds' })
  })

  it('fail at it', () => {
    const failure = expectFailure(fewMessages(simulateProgram(teller(0), load), workload, 1.5))
    expect(failure.message).toBe(
      '500 operations cost 750 messages: 1.5 for each, where fewer than 1.5 will do.',
    )
    expect(failure.chain).toEqual(['750 messages of them were "broadcast".'])
  })
})

describe('a fast spread', () => {
  it('holds below both limits', () => {
    expect(spreadsFast(simulateProgram(teller(50), load), workload, limits)).toEqual({ kind: 'holds' })
  })

  it.each([
    [100, limits],
    [50, { medianMs: 100, maxMs: 60 }],
  ])('fails after %i ms with %j', (waitMs, asked) => {
    const failure = expectFailure(spreadsFast(simulateProgram(teller(waitMs), load), workload, asked))
    expect(failure.message).toMatch(
      new RegExp(`took ${waitMs + 10} ms in the middle .* ${waitMs + 10} ms at most`),
    )
    expect(failure.chain?.[1]).toMatch(/^Its way there: n1 at 0 ms, n2 at \d+ ms in a "broadcast"\.$/)
  })

  it('is measured from the request: a value that all hide, to show it at one moment, is as slow', () => {
    const together: ProgramMain = (node) => {
      const shown = new Set<Value>()
      const showLater = (message: Value, at: number) => node.after(at - node.now(), () => shown.add(message))
      node.on('broadcast', ({ message }) => {
        const at = node.now() + 300
        for (const peer of node.peers) node.send(peer, { type: 'secret', message, at })
        showLater(message, at)
        return { type: 'broadcast_ok' }
      })
      node.on('secret', ({ message, at }) => void showLater(message, at))
      node.on('read', () => ({ type: 'read_ok', messages: [...shown] }))
    }
    const failure = expectFailure(spreadsFast(simulateProgram(together, load), workload, limits))
    expect(failure.message).toContain('took 300 ms in the middle (the median), and 300 ms at most.')
  })

  it('fails where a value never comes', () => {
    expect(
      expectFailure(spreadsFast(simulateProgram(storeOnlyProgram, load), workload, limits)).message,
    ).toMatch(/took for ever in more than half of all cases, and some never came to every node\./)
  })
})

describe('the evidence', () => {
  it('sees values wait', () => {
    expect(tooLazy.evidence(simulateProgram(teller(500), load))).toBe(
      'Before a node passed a value on, it kept it for 500 ms on average, 250 times. With several such stops on its way a value took 510 ms in the middle.',
    )
  })

  it('sees none where the limits are kept, or a fault explains it', () => {
    expect(tooLazy.evidence(simulateProgram(teller(50), load))).toBeUndefined()
    expect(tooLazy.evidence(simulateProgram(teller(500), { ...load, loss: 0.1 }))).toBeUndefined()
  })

  it('sees none where most values are fast enough, and a few are late', () => {
    const uneven: ProgramMain = (node) =>
      teller(150, (message) => (Number(message) % 50 === 0 ? 900 : 0))(node)
    const ran = simulateProgram(uneven, load)
    expect(costOf(ran, workload)).toMatchObject({ medianMs: 160, maxMs: 1060 })
    expect(tooLazy.evidence(ran)).toBeUndefined()
  })

  it('sees a flood of single values', () => {
    const flooding: ProgramMain = (node) => {
      installBroadcastHandlers(node, (message) => {
        for (const peer of node.peers) node.send(peer, { type: 'broadcast', message })
      })
    }
    expect(floods.evidence(simulateProgram(flooding, load))).toBe(
      '250 values went out in 3,000 messages of one value each. That is 12 for a value, where a tree of 4 nodes has 3: most came to nodes that knew it.',
    )
    expect(floods.evidence(simulateProgram(teller(0), load))).toBeUndefined()
  })
})
