import { describe, expect, it } from 'vitest'
import { checkNoLostValues } from '../../../../lib/grading/checks/values/set-workload.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, simulateProgram, workload } from '../../../support/run.ts'

/** The last thing said of why a node lacks a value; clients bring n1 these values, one after another. */
function howItStopped(
  main: ProgramMain,
  times: { [value: string]: number },
  plan: Partial<Plan> = {},
): string {
  const operations = Object.entries(times).map(([value, at]) =>
    broadcast(at, 'n1', Number(value), `c${value}`),
  )
  const ran = simulateProgram(main, { operations, until: 2000, ...plan })
  return expectFailure(checkNoLostValues(ran, workload)).chain?.at(-1) ?? ''
}

/** Every 100 ms tells all others what `pick` leaves of its values. */
function teller(pick: (seen: Value[]) => Value[]): ProgramMain {
  return (node) => {
    const seen = learner(node)
    node.every(100, () => {
      const messages = pick([...seen])
      if (messages.length > 0) for (const peer of node.peers) node.send(peer, { type: 'news', messages })
    })
  }
}

function learner(node: Node): Set<Value> {
  const seen = installBroadcastHandlers(node)
  node.on('news', ({ messages }) => {
    for (const message of messages) seen.add(message)
    return { type: 'news_ok' }
  })
  return seen
}

const cutUntil = (to: number): Partial<Plan> => ({
  faults: [{ kind: 'partition', name: 'wall', from: 0, to, links: [{ from: ['n1'], to: ['n2'] }] }],
})

describe('how a value stopped is told', () => {
  it('when a queue was emptied with what had come while an answer was awaited', () => {
    const clears = (node: Node) => {
      const seen = learner(node)
      const told = new Set<Value>()
      node.filter(({ body }) => {
        if (body.in_reply_to !== undefined) for (const message of seen) told.add(message)
        return true
      })
      node.every(100, () => {
        const messages = [...seen].filter((message) => !told.has(message))
        if (node.id === 'n1' && messages.length > 0) void node.rpc('n2', { type: 'news', messages })
      })
    }
    expect(howItStopped(clears, { 1: 150, 2: 210 })).toBe(
      'It came between n1\'s "news" to n2, at 200 ms, and the answer, at 220 ms; nothing that came in between was sent to n2.',
    )
  })

  it('when a log was taken to be told as far as it had grown while an answer was awaited', () => {
    const skips = (node: Node) => {
      const log: Value[] = []
      let [told, busy] = [0, false]
      learner(node)
      if (node.id !== 'n1') return
      const push = () => {
        if (busy || told === log.length) return
        busy = true
        void node.rpc('n2', { type: 'news', messages: log.slice(told) })
      }
      node.filter(({ body }) => {
        if (body.in_reply_to !== undefined) {
          busy = false
          told = log.length
        }
        return true
      })
      node.on('broadcast', ({ message }) => {
        log.push(message)
        push()
        return { type: 'broadcast_ok' }
      })
      node.on('read', () => ({ type: 'read_ok', messages: log }))
    }
    expect(howItStopped(skips, { 1: 150, 2: 155 })).toBe(
      'It came between n1\'s "news" to n2, at 150 ms, and the answer, at 170 ms; nothing that came in between was sent to n2.',
    )
  })

  it('when it was asked for in vain', () => {
    const asks = (node: Node) => {
      const seen = learner(node)
      const newest = () => Math.max(0, ...([...seen] as number[]))
      node.on('newer', ({ than }) => ({ type: 'newer_ok', values: [...seen].filter((each) => each > than) }))
      node.filter(({ body }) => {
        for (const value of body.type === 'newer_ok' ? body.values : []) seen.add(value)
        return true
      })
      if (node.id === 'n2') node.every(100, () => void node.rpc('n1', { type: 'newer', than: newest() }))
    }
    expect(howItStopped(asks, { 5: 110, 3: 350 }, { until: 1000 })).toBe(
      'Later n2 asked n1 6 times; the last time it sent {"type":"newer","than":5} and got {"type":"newer_ok","values":[]}.',
    )
  })

  it('but not where it told something, and the answer only names that', () => {
    const tells = (node: Node) => {
      const seen = learner(node)
      node.on('news', ({ messages }) => {
        for (const message of messages) seen.add(message)
        return { type: 'news_ok', messages }
      })
      if (node.id === 'n2')
        for (const value of [7, 8])
          node.after(500 + value, () => void node.rpc('n1', { type: 'news', messages: [value] }))
    }
    expect(howItStopped(tells, { 3: 350 }, { until: 1000 })).toBe(
      'None of the 2 messages that n1 sent carried it.',
    )
  })

  it('when the node no longer had it', () => {
    const forgetful = (node: Node) => {
      const seen = learner(node)
      node.after(150, () => seen.clear())
      node.after(200, () => node.send('n2', { type: 'news', messages: [...seen] }))
    }
    expect(howItStopped(forgetful, { 1: 110 })).toBe('From 150 ms on n1 itself no longer showed it.')
  })

  it('when the same values are sent for ever', () => {
    expect(
      howItStopped(
        teller((seen) => seen.slice(0, 2)),
        { 1: 110, 2: 120, 3: 350 },
      ),
    ).toBe('From 400 ms on all 16 messages with values that n1 sent held the same 2, and not 3.')
  })

  it('when the same single value is', () => {
    expect(
      howItStopped(
        teller((seen) => seen.slice(0, 1)),
        { 1: 110, 2: 350 },
      ),
    ).toBe('From 400 ms on all 16 messages with values that n1 sent held 1 alone.')
  })

  it('when newer values pushed it out of a list that is always as long', () => {
    const times = { 1: 110, 2: 120, 3: 250, 4: 950 }
    expect(
      howItStopped(
        teller((seen) => seen.slice(-2)),
        times,
        cutUntil(600),
      ),
    ).toBe(
      'n1 sent 1 to n2 at 200 ms; the partition "wall" dropped it at 200 ms. From 300 ms on n1 knew 3 values or more, and sent 2 in each of 17 messages; 1 was in none.',
    )
  })

  it('but not where lists of news happen to be as long', () => {
    const told = new Set<Value>()
    const newsOnly = teller((seen) => {
      const news = seen.filter((value) => !told.has(value))
      for (const value of news) told.add(value)
      return news
    })
    const times = { 1: 110, 2: 120, 3: 210, 4: 220, 5: 310, 6: 320, 7: 410, 8: 420 }
    expect(howItStopped(newsOnly, times, cutUntil(250))).toBe(
      'n1 sent 1 to n2 at 200 ms; the partition "wall" dropped it at 200 ms. It was not sent again.',
    )
  })

  it('when it was sent in a few rounds and then no more', () => {
    const rounds = new Map<Value, number>()
    const thrice = teller((seen) =>
      seen.filter((value) => {
        rounds.set(value, (rounds.get(value) ?? 0) + 1)
        return (rounds.get(value) ?? 0) <= 3
      }),
    )
    expect(howItStopped(thrice, { 1: 110 }, cutUntil(1000))).toBe(
      'n1 sent 1 to n2 at 400 ms; the partition "wall" dropped it at 400 ms. n1 sent it 3 times, at 200 ms, 300 ms and 400 ms, and never again.',
    )
  })

  it('but not where the later ones only ask about it', () => {
    const asks = (node: Node) => {
      const seen = learner(node)
      node.on('broadcast', ({ message }) => {
        seen.add(message)
        node.send('n2', { type: 'news', messages: [message] })
        node.after(300, () => node.send('n2', { type: 'known', messages: [message] }))
        return { type: 'broadcast_ok' }
      })
      node.on('known', () => {})
    }
    expect(howItStopped(asks, { 1: 110 }, cutUntil(1000))).not.toContain('never again')
  })

  it('but not as long as another round may follow', () => {
    expect(
      howItStopped(
        teller((seen) => seen),
        { 1: 110 },
        { ...cutUntil(1000), until: 450 },
      ),
    ).toBe(
      'n1 sent 1 to n2 at 400 ms; the partition "wall" dropped it at 400 ms. It was sent 3 times in all.',
    )
  })

  const line = { n1: ['n2'], n2: ['n1', 'n3'], n3: ['n2', 'n4'], n4: ['n3'] }

  it('when a field of the messages counted the hops', () => {
    const counting = (node: Node) => {
      const seen = installBroadcastHandlers(node)
      node.on('broadcast', ({ message, ttl = 3 }) => {
        if (!seen.has(message) && ttl > 1)
          for (const peer of line[node.id as 'n1'])
            node.send(peer, { type: 'broadcast', message, ttl: ttl - 1 })
        seen.add(message)
        return { type: 'broadcast_ok' }
      })
    }
    expect(howItStopped(counting, { 42: 110 }, { topology: line })).toBe(
      'After 2 hops it went no farther: "ttl" in its messages had gone 2 and 1.',
    )
  })

  it('when the node had sent its last message before', () => {
    let rounds = 0
    const tires = teller((seen) => (seen.length > 0 && rounds++ < 5 ? seen : []))
    expect(howItStopped(tires, { 1: 110, 2: 950 })).toBe(
      'n1 had sent its last message by then: a "news", at 400 ms.',
    )
  })

  const toFirst = (node: Node) => {
    const seen = learner(node)
    const [first = ''] = node.peers
    node.every(100, () => node.send(first, { type: 'news', messages: [...seen] }))
  }

  it('when a node never sends another one anything', () => {
    expect(howItStopped(toFirst, { 1: 110 }, { nodes: ['n1', 'n2', 'n3'] })).toBe(
      'All 19 messages that n1 sent went to n2; n3, the last of its peers, got none.',
    )
  })

  it('but not where dice may have had it so', () => {
    expect(howItStopped(toFirst, { 1: 110 }, { nodes: ['n1', 'n2', 'n3'], until: 350 })).toBe(
      'n1 sent it to n2 only.',
    )
  })

  it('when the next list was full', () => {
    const full = (node: Node) => {
      const seen = learner(node)
      node.after(200, () => node.send('n2', { type: 'news', messages: [...seen].slice(0, 2) }))
    }
    expect(howItStopped(full, { 1: 110, 2: 120, 3: 130 })).toBe(
      'n1\'s next "news", at 200 ms, held 2 values that had come before, and no later one held it.',
    )
  })
})
