import { describe, expect, it } from 'vitest'
import { checkNoLostValues } from '../../../../lib/rules/checks/values/set-workload.ts'
import { partition } from '../../../../lib/rules/scenarios/partitions.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers, sendOnceProgram, storeOnlyProgram } from '../../../support/programs.ts'
import { broadcast, simulateProgram, workload } from '../../../support/run.ts'

/** Broadcasts 42 to n1 at 100 ms, and summarizes each step after that request as "time kind node [link]". */
function explain(main: ProgramMain, plan: Partial<Plan> = {}): string[] {
  const run = simulateProgram(main, { operations: [broadcast(100, 'n1', 42)], until: 1000, ...plan })
  const [request, ...steps] = expectFailure(checkNoLostValues(run, workload)).steps
  expect(request).toMatchObject({ kind: 'send', node: 'n1', at: 100 })
  return steps.map(
    ({ at, kind, node, link }) => `${at} ${kind} ${node}${link ? ` ${link.from}>${link.to}` : ''}`,
  )
}

/** Calls `forward` for each new value. */
const onNewValue = (forward: (node: Node, message: Value) => void) => (node: Node) => {
  installBroadcastHandlers(node, (message) => forward(node, message))
}

const split = partition('partition', 105, 200, [{ from: ['n1'], to: ['n2'] }])

describe('explainMissingValue explains', () => {
  it('a node that sends nothing', () => {
    expect(explain(storeOnlyProgram)).toEqual(['100 missing n1 n1>n2', '100 note n1'])
  })

  it('encoded messages without claiming that the value was never sent', () => {
    const main = onNewValue((node, message) =>
      node.send('n2', { type: 'gossip', json: JSON.stringify([message]) }),
    )
    expect(explain(main, { operations: [broadcast(100, 'n1', 424242)], loss: 1 })).toEqual([
      '100 send n1 n1>n2',
      '100 missing n1 n1>n2',
      '100 note n1 n1>n2',
    ])
  })

  it('an error reply', () => {
    const main = onNewValue(
      (node, message) => void node.rpc('n2', { type: 'gossip', message }).catch(() => {}),
    )
    expect(explain(main)).toEqual(['100 send n1 n1>n2', '110 send n2 n2>n1'])
  })

  it('a skipped neighbor', () => {
    const topology = { n1: ['n2', 'n3'], n2: ['n1'], n3: ['n1'] }
    const main = onNewValue((node, message) => node.send('n2', { type: 'broadcast', message }))
    expect(explain(main, { topology })).toEqual(['100 missing n1 n1>n3', '100 note n1'])
  })

  it('a skipped value on the link that carried other values', () => {
    const topology = { n1: ['n2', 'n3'], n2: ['n1', 'n3'], n3: ['n1', 'n2'] }
    const main = onNewValue((node, message) => {
      if (node.id === 'n1') node.send('n2', { type: 'broadcast', message })
      else if (node.id === 'n2' && Number(message) % 2 === 1) node.send('n3', { type: 'broadcast', message })
    })
    const operations = [broadcast(100, 'n1', 42), broadcast(200, 'n1', 43, 'c2')]
    expect(explain(main, { topology, operations })).toEqual([
      '110 deliver n2 n1>n2',
      '220 deliver n3 n2>n3',
      '220 missing n2 n2>n3',
    ])
  })

  it('an edge that only the receiver uses, rather than an unused edge', () => {
    const main = onNewValue((node, message) => {
      if (node.id !== 'n2') node.send('n2', { type: 'broadcast', message })
    })
    const operations = [broadcast(100, 'n1', 42), broadcast(200, 'n3', 43)]
    expect(explain(main, { nodes: ['n1', 'n2', 'n3'], operations })).toContain('110 missing n2 n2>n3')
  })

  it('messages that omit the value', () => {
    const main = onNewValue((node) => node.send('n2', { type: 'note' }))
    expect(explain(main)).toEqual(['100 send n1 n1>n2', '100 missing n1 n1>n2', '100 note n1'])
  })

  it('a value that stopped at an intermediate node', () => {
    const topology = { n1: ['n2'], n2: ['n1', 'n3'], n3: ['n2'] }
    const main = onNewValue((node, message) => {
      if (node.id === 'n1') node.send('n2', { type: 'broadcast', message })
    })
    expect(explain(main, { topology })).toEqual([
      '110 deliver n2 n1>n2',
      '110 missing n2 n2>n3',
      '110 note n2',
    ])
  })

  it.each<[string, Partial<Plan>, string]>([
    ['a lost message', { loss: 1 }, '100 missing n1 n1>n2'],
    ['a missing retry after a heal', { faults: [split] }, '200 missing n1 n1>n2'],
    [
      'a missing retry after the receiver restarts',
      { faults: [{ kind: 'crash', node: 'n2', at: 105, restartAt: 200 }] },
      '200 missing n1 n1>n2',
    ],
    ['a message still in flight at the end', { until: 105 }, '105 note n1 n1>n2'],
  ])('%s', (_, plan, lastStep) => {
    expect(explain(sendOnceProgram, plan)).toEqual(['100 send n1 n1>n2', lastStep])
  })

  it('the last of several lost messages', () => {
    const main = onNewValue((node, message) => {
      node.every(100, () => node.send('n2', { type: 'broadcast', message }))
    })
    expect(explain(main, { loss: 1, until: 450 })).toEqual(['400 send n1 n1>n2', '400 missing n1 n1>n2'])
  })

  it('a stale ack that arrived after the lost message', () => {
    const main = (node: Node) => {
      sendOnceProgram(node)
      node.on('ack', () => {})
      if (node.id === 'n2') node.after(95, () => node.send('n1', { type: 'ack' }))
    }
    expect(explain(main, { faults: [split] })).toEqual([
      '100 send n1 n1>n2',
      '105 deliver n1 n2>n1',
      '200 heal undefined',
      '200 missing n1 n1>n2',
    ])
  })

  it('a duplicate of an earlier ack', () => {
    const main = (node: Node) => {
      sendOnceProgram(node)
      node.on('ack', () => {})
      if (node.id === 'n2') node.after(10, () => node.send('n1', { type: 'ack' }))
    }
    const deliveryDelays = { 'n1>n2#1': [], 'n2>n1#1': [10, 200] }
    expect(explain(main, { deliveryDelays })).toContain('210 deliver n1 n2>n1')
  })

  it('a request that was pending when the value arrived', () => {
    const main = onNewValue((node, message) => {
      if (node.id === 'n1' && message === 41) void node.rpc('n2', { type: 'broadcast', message })
    })
    const operations = [broadcast(95, 'n1', 41, 'c2'), broadcast(100, 'n1', 42)]
    const run = simulateProgram(main, { operations, until: 1000 })
    expect(expectFailure(checkNoLostValues(run, workload)).steps).toMatchObject([
      { kind: 'send', at: 95, link: { from: 'n1', to: 'n2' } },
      { kind: 'send', at: 100, value: 42 },
      { kind: 'deliver', at: 115, link: { from: 'n2', to: 'n1' } },
      { kind: 'missing', node: 'n1' },
    ])
  })

  it('a sender that crashed, without expecting it to retry', () => {
    const faults: Plan['faults'] = [split, { kind: 'crash', node: 'n1', at: 150 }]
    expect(explain(sendOnceProgram, { faults })).toEqual([
      '100 send n1 n1>n2',
      '150 crash n1',
      '150 missing n2',
    ])
  })

  it('a missing handler by blaming the receiver', () => {
    const main = onNewValue((node, message) => node.send('n2', { type: 'gossip', message }))
    expect(explain(main)).toEqual(['100 send n2 n1>n2'])
  })

  it('a message that node.filter rejected', () => {
    const main = (node: Node) => {
      sendOnceProgram(node)
      node.filter(({ src }) => src !== 'n1')
    }
    expect(explain(main)).toEqual(['100 send n1 n1>n2', '110 missing n1 n1>n2'])
  })

  const ignoreOnN2 = (node: Node) => {
    sendOnceProgram(node)
    if (node.id === 'n2') node.on('broadcast', () => {})
  }

  it('a value that was delivered but not stored', () => {
    expect(explain(ignoreOnN2)).toEqual(['100 send n1 n1>n2', '110 deliver n2 n1>n2'])
  })

  it('the delivered copy of a duplicated message', () => {
    const plan: Partial<Plan> = {
      duplicate: 1,
      latency: { kind: 'uniform', min: 1, max: 100 },
      faults: [partition('partition', 150, 300, [{ from: ['n1'], to: ['n2'] }])],
    }
    // Find a seed where one copy arrives and the partition drops the other.
    const seed = [1, 2, 3, 4, 5, 6, 7, 8].find((candidate) => {
      const run = simulateProgram(ignoreOnN2, {
        operations: [broadcast(100, 'n1', 42)],
        ...plan,
        seed: candidate,
      })
      const [sent] = run.index.serverMessages
      return sent?.deliveries.length === 1 && sent.drops.length === 1
    })
    expect(explain(ignoreOnN2, { ...plan, seed: seed as number })).toEqual([
      '100 send n1 n1>n2',
      expect.stringContaining('deliver n2'),
    ])
  })

  it('an origin that never stored the value', () => {
    const main = (node: Node) => {
      const seen = installBroadcastHandlers(node)
      node.on('broadcast', ({ message }, { src }) => {
        if (src === 'n1') seen.add(message)
        else node.send('n2', { type: 'broadcast', message })
        return { type: 'broadcast_ok' }
      })
    }
    expect(explain(main)).toEqual(['100 missing n1', '100 note n1'])
  })

  it('a discarded value', () => {
    const main = (node: Node) => {
      const seen = installBroadcastHandlers(node)
      node.after(300, () => seen.clear())
    }
    expect(explain(main, { nodes: ['n1'] })).toEqual(['300 forget n1'])
  })

  it('a value that was lost in a crash and never resent', () => {
    const faults: Plan['faults'] = [{ kind: 'crash', node: 'n2', at: 500, restartAt: 600 }]
    expect(explain(sendOnceProgram, { faults })).toEqual([
      '110 deliver n2 n1>n2',
      '500 crash n2',
      '500 missing n2',
    ])
  })

  it('a resend after a crash that was also lost', () => {
    const main = (node: Node) => {
      const seen = installBroadcastHandlers(node)
      if (node.id === 'n1') {
        node.every(400, () => {
          for (const message of seen) node.send('n2', { type: 'broadcast', message })
        })
      }
    }
    const faults: Plan['faults'] = [
      { kind: 'crash', node: 'n2', at: 500, restartAt: 600 },
      { kind: 'loss', from: 700, to: 900, probability: 1 },
    ]
    expect(explain(main, { faults })).toEqual([
      '410 deliver n2 n1>n2',
      '500 crash n2',
      '800 send n1 n1>n2',
      '800 missing n1 n1>n2',
    ])
  })
})
