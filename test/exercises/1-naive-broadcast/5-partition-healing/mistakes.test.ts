import { describe, expect, it } from 'vitest'
import { boundedIntoCuts } from '../../../../exercises/1-naive-broadcast/5-partition-healing/checks/sends-into-cuts.ts'
import grader from '../../../../exercises/1-naive-broadcast/5-partition-healing/grader.ts'
import type { Run } from '../../../../lib/grading/checks/run.ts'
import { checkAckedValuesAfterHeal } from '../../../../lib/grading/checks/values/convergence-after-heal.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { Fault } from '../../../../lib/simulator/trace/plan.ts'
import pushOnly from '../../../../solutions/1-naive-broadcast/5-partition-healing/mistakes/push-only-to-one-side.ts'
import { blockingProgram, createRetryingProgram, runPartitioned } from '../../../support/partitioned.ts'
import { installBroadcastHandlers, sendOnceProgram, storeOnlyProgram } from '../../../support/programs.ts'
import { broadcast, workload } from '../../../support/run.ts'
import { createEvidenceFinder } from '../../../support/task-grading.ts'

const evidence = createEvidenceFinder(grader)

const bothWrite = {
  topology: { n1: ['n2'], n2: ['n1'] },
  operations: [broadcast(2000, 'n1', 1001, 'c1'), broadcast(2000, 'n2', 1002, 'c2')],
}

/** Every wrong program, and what it does on two nodes that both take a write during a cut. */
const runs: { [slug: string]: () => Run } = {
  'fire-and-forget': () => runPartitioned(sendOnceProgram, bothWrite),
  'gives-up-retrying': () => runPartitioned(createRetryingProgram(500, 5), bothWrite),
  'retry-storm': () => runPartitioned(createRetryingProgram(100), bothWrite),
  'push-only-to-one-side': () => runPartitioned(pushOnly, bothWrite),
  'blocks-until-acked': () => runPartitioned(blockingProgram, bothWrite),
}

describe.each(Object.keys(runs))('the evidence of %s', (slug) => {
  it.each(Object.keys(runs))('in a run of %s', (other) => {
    expect(evidence(slug, (runs[other] as () => Run)()) !== undefined).toBe(slug === other)
  })

  it('is not found in a program that sends again until the heal and after it', () => {
    expect(evidence(slug, runPartitioned(createRetryingProgram(1000), bothWrite))).toBeUndefined()
  })

  it('is not found in a program that tells nobody', () => {
    expect(evidence(slug, runPartitioned(storeOnlyProgram, bothWrite))).toBeUndefined()
  })
})

describe('the sentence of', () => {
  const said = (slug: string) => evidence(slug, (runs[slug] as () => Run)())

  it('fire-and-forget names what dropped the only message', () => {
    expect(said('fire-and-forget')).toBe(
      'n1 sent 1001 to n2 at 2 s; the partition "halves" dropped it, and it was not sent again. In the whole run no node sent a value to the same node twice.',
    )
  })

  it('gives-up-retrying tells the last try and the heal', () => {
    expect(said('gives-up-retrying')).toBe(
      'n1 sent 1001 to n2 5 times, the last at 4 s, and each was dropped. The last partition healed at 6 s; after that nobody sent it to n2 again.',
    )
  })

  it('retry-storm counts a second', () => {
    expect(said('retry-storm')).toBe(
      'n1 sent 1001 to n2 10 times in the second from 2.1 s on, at 2.1 s, again at 2.2 s and so on, each time by a timer and each time into the cut.',
    )
  })

  it('push-only-to-one-side names what went, and what did not come back', () => {
    expect(said('push-only-to-one-side')).toMatch(
      /^The last partition healed at 6 s\. At 6 s n1 sent n2 again what it had missed, such as 1001\. n2 had 1002 by then, which n1 lacks, and sent no value back; in the whole run it sent n1 no value twice\.$/,
    )
  })

  it('blocks-until-acked tells whom it waited for', () => {
    expect(said('blocks-until-acked')).toBe(
      'c1 sent n1 1001 at 2 s; n1 passed it on to n2, behind the partition, and answered c1 only at 6.02 s.',
    )
  })
})

it('a pause that has grown until it outlasts the heal is giving up, too', () => {
  const patient = (node: Node) => {
    const send = (peer: string, message: Value, pause: number) => {
      node.send(peer, { type: 'broadcast', message })
      node.after(pause, () => send(peer, message, 2 * pause))
    }
    installBroadcastHandlers(node, (message) => {
      for (const peer of node.peers) send(peer, message, 250)
    })
  }
  expect(evidence('gives-up-retrying', runPartitioned(patient, bothWrite))).toBe(
    'n1 sent 1001 to n2 5 times, the last at 5.75 s, and each was dropped. The last partition healed at 6 s; the next try came only at 9.75 s. Each pause was longer than the one before.',
  )
})

it('a value lost to the network is evidence of sending once, too', () => {
  const lost = { faults: [], loss: 1, operations: bothWrite.operations }
  expect(evidence('fire-and-forget', runPartitioned(sendOnceProgram, lost))).toContain('the network lost it')
})

it('a run that a cap cut off before the heal proves nobody gave up', () => {
  const cutShort = runPartitioned(createRetryingProgram(50), { ...bothWrite, caps: { messages: 40 } })
  expect(cutShort.trace.end.kind).toBe('capped')
  expect(evidence('gives-up-retrying', cutShort)).toBeUndefined()
})

it('a request that is never answered is no waiting where no request is ever answered', () => {
  const silent = (node: Node) => {
    installBroadcastHandlers(node)
    node.on('broadcast', ({ message }) => {
      for (const peer of node.peers) node.send(peer, { type: 'store', message })
    })
  }
  expect(evidence('blocks-until-acked', runPartitioned(silent, bothWrite))).toBeUndefined()
})

it('a node that sends back some of what it has, not all, does not push to one side only', () => {
  const ownOnly = (node: Node) => {
    const own = new Set<Value>()
    installBroadcastHandlers(node, (message, src) => {
      if (!node.peers.includes(src)) own.add(message)
      for (const peer of node.peers) if (peer !== src) node.send(peer, { type: 'broadcast', message })
    })
    node.every(1000, () => {
      // n2's first value is forgotten here, as if it had come from elsewhere.
      for (const message of own) {
        if (message !== 1002) for (const peer of node.peers) node.send(peer, { type: 'broadcast', message })
      }
    })
  }
  const operations = [...bothWrite.operations, broadcast(2100, 'n2', 1003, 'c3')]
  expect(
    evidence('push-only-to-one-side', runPartitioned(ownOnly, { ...bothWrite, operations })),
  ).toBeUndefined()
})

describe('no name is given', () => {
  const flooder = (node: Node, repair: (seen: Set<Value>) => void) => {
    const seen = installBroadcastHandlers(node, (message, src) => {
      for (const peer of node.peers) if (peer !== src) node.send(peer, { type: 'broadcast', message })
    })
    repair(seen)
    return seen
  }

  it('to a flood whose nodes compare how many values they have, and are deceived', () => {
    const counting = (node: Node) => {
      flooder(node, (seen) => {
        node.on('compare', () => ({ type: 'compare_ok', size: seen.size }))
        node.every(1000, () => {
          for (const peer of node.peers) node.rpc(peer, { type: 'compare' }).catch(() => {})
        })
      })
    }
    expect(evidence('fire-and-forget', runPartitioned(counting, bothWrite))).toBeUndefined()
  })

  it('as giving up to a node that only answers who asks', () => {
    const asking = (node: Node) => {
      const seen = installBroadcastHandlers(node)
      node.on('newer', ({ than }) => ({ type: 'newer_ok', values: [...seen].filter((each) => each > than) }))
      node.every(400, () => {
        for (const peer of node.peers)
          node.rpc(peer, { type: 'newer', than: Math.max(0, ...([...seen] as number[])) }).then(
            ({ values }) => {
              for (const value of values) seen.add(value)
            },
            () => {},
          )
      })
    }
    const oneWay: Fault = {
      kind: 'partition',
      name: 'one',
      from: 1000,
      to: 6000,
      links: [{ from: ['n1'], to: ['n2'] }],
    }
    const operations = [...bothWrite.operations, broadcast(5900, 'n2', 1003, 'c3')]
    const ran = runPartitioned(asking, { ...bothWrite, operations, faults: [oneWay] })
    expect(checkAckedValuesAfterHeal(ran, workload, 5000).kind).toBe('fails')
    expect(evidence('gives-up-retrying', ran)).toBeUndefined()
  })

  it('as a storm to a node that confirms each time what it is told each time', () => {
    const told = (node: Node) => {
      const seen = installBroadcastHandlers(node)
      node.on('news', ({ message }, { src }) => {
        seen.add(message)
        node.send(src, { type: 'noted', message })
      })
      node.on('noted', () => {})
      node.every(125, () => {
        for (const message of seen)
          for (const peer of node.peers) if (node.id === 'n1') node.send(peer, { type: 'news', message })
      })
    }
    const oneWay: Fault = {
      kind: 'partition',
      name: 'one',
      from: 1000,
      to: 6000,
      links: [{ from: ['n2'], to: ['n1'] }],
    }
    const ran = runPartitioned(told, { ...bothWrite, faults: [oneWay] })
    expect(boundedIntoCuts(ran, workload, { naming: 3, bare: 10 }).kind).toBe('fails')
    expect(evidence('retry-storm', ran)).toBeUndefined()
  })

  it('as one-sided to nodes that both give up after some tries', () => {
    // n2 has its first value before, its second long after n1 has stopped sending what it had.
    const operations = [
      broadcast(2000, 'n1', 1001, 'c1'),
      broadcast(5800, 'n1', 1003, 'c2'),
      broadcast(2000, 'n2', 1002, 'c3'),
    ]
    const ran = runPartitioned(createRetryingProgram(500, 5), { ...bothWrite, operations })
    expect(checkAckedValuesAfterHeal(ran, workload, 5000).kind).toBe('fails')
    expect(evidence('push-only-to-one-side', ran)).toBeUndefined()
    expect(evidence('gives-up-retrying', ran)).toBeDefined()
  })
})
