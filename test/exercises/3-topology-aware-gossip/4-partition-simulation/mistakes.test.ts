import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/3-topology-aware-gossip/4-partition-simulation/grader.ts'
import type { Run } from '../../../../lib/grading/checks/run.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import { createEvidenceFinder } from '../../../support/task-grading.ts'
import {
  type CutOff,
  type CutOffHabits,
  cutOff,
  givesUp,
  heal,
  oneBlocksOne,
  ordered,
  partition,
  refusesBlocked,
  status,
  twoGroups,
  value,
} from './cut-off.ts'

const evidence = createEvidenceFinder(grader)

const four = { nodes: ['n1', 'n2', 'n3', 'n4'] }
const lists = [
  partition(1000, 'n1', 'n3', 'n2'),
  status(1500, 'n1'),
  partition(2000, 'n1', 'n4'),
  status(2500, 'n1'),
  partition(3000, 'n1'),
  status(3500, 'n1'),
]
const alone = [partition(1000, 'n1', 'n2', 'n3', 'n4'), value(1500, 'n2', 4711), heal(3000.5, 'n1')]

const keeping = (): CutOffHabits => {
  const kept = new Map<CutOff, Value[]>()
  return {
    accepts(self, message) {
      const isAccepted = refusesBlocked(self, message)
      if (!isAccepted) kept.set(self, [...(kept.get(self) ?? []), ...message.body.messages])
      return isAccepted
    },
    onHeal(self) {
      for (const message of kept.get(self) ?? []) self.seen.add(message)
    },
  }
}

/** Tells a value when it comes, and never again. */
const tellsOnce = (node: Node) => {
  cutOff({ isQuiet: () => true })(node)
  const seen = new Set<Value>()
  node.on('broadcast', ({ message }) => {
    seen.add(message)
    for (const peer of node.peers) node.send(peer, { type: 'value', message })
    return { type: 'broadcast_ok' }
  })
  node.on('value', ({ message }) => void seen.add(message))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}

/** Blocks whoever blocks it. */
const mutual = cutOff({
  onPartition(self, blocked) {
    self.blocked = new Set(blocked)
    for (const peer of blocked) self.node.send(peer, { type: 'me_too' })
  },
  more(self) {
    self.node.on('me_too', (_body, { src }) => void self.blocked.add(src))
  },
})

/** Each wrong program, in a run that shows it. */
const runs: { [slug: string]: () => Run } = {
  'tells-the-others': () => ordered(mutual, [partition(1000, 'n1', 'n2'), status(1500, 'n2')], four),
  'blocks-clients': () =>
    ordered(
      cutOff({
        accepts: (self, message) =>
          refusesBlocked(self, message) && (self.blocked.size === 0 || self.node.peers.includes(message.src)),
      }),
      [status(500, 'n1'), partition(1000, 'n1', 'n2'), status(1500, 'n1')],
      four,
    ),
  'adds-instead-of-replaces': () =>
    ordered(
      cutOff({
        onPartition: (self, blocked) => {
          for (const peer of blocked) self.blocked.add(peer)
        },
      }),
      lists.slice(0, 4),
      four,
    ),
  'empty-list-ignored': () =>
    ordered(
      cutOff({
        onPartition: (self, blocked) => {
          if (blocked.length > 0) self.blocked = new Set(blocked)
        },
      }),
      lists,
      four,
    ),
  'drop-count-reset-by-heal': () =>
    ordered(
      cutOff({
        onHeal: (self) => {
          self.dropped = 0
        },
      }),
      oneBlocksOne,
      four,
    ),
  'blocks-outgoing-only': () => ordered(cutOff({ accepts: () => true }), alone, four),
  'blocks-incoming-only': () =>
    ordered(cutOff({ sends: ({ node }, peer, body) => node.send(peer, body) }), alone, four),
  'blocks-nothing': () =>
    ordered(
      cutOff({ accepts: () => true, sends: ({ node }, peer, body) => node.send(peer, body) }),
      alone,
      four,
    ),
  'kept-for-later': () => ordered(cutOff(keeping()), alone, four),
  'counts-sends-twice': () =>
    ordered(
      cutOff({
        sends(self, peer, body) {
          if (self.blocked.has(peer)) self.dropped++
          givesUp(self, peer, body)
        },
      }),
      oneBlocksOne,
      four,
    ),
  'counts-sends-only': () =>
    ordered(
      cutOff({ accepts: ({ blocked, node }, { src }) => !blocked.has(src) || !node.peers.includes(src) }),
      [
        ...oneBlocksOne,
        // Between two rounds only the value of n2 comes.
        status(1500.1, 'n1'),
        status(1511, 'n1'),
      ],
      four,
    ),
  'idle-in-partition': () => ordered(cutOff({ isQuiet: ({ blocked }) => blocked.size > 0 }), twoGroups),
  'no-merge-after-heal': () =>
    ordered(tellsOnce, [partition(1000, 'n1', 'n2'), value(1500, 'n2', 4711), heal(3000, 'n1')]),
}

describe.each(grader.mistakes.map(({ slug }) => slug))('the evidence of %s', (slug) => {
  it.each(Object.keys(runs))('in a run of %s', (other) => {
    const found = evidence(slug, (runs[other] as () => Run)())
    expect(found !== undefined).toBe(slug === other)
  })

  it.each([oneBlocksOne, twoGroups, lists, alone])('is not found in a right program', (...operations) => {
    const ran = ordered(cutOff(), operations, four)
    expect(evidence(slug, ran)).toBeUndefined()
  })
})

describe('a program that tells what was missed as its own block is lifted, and to nobody else', () => {
  it('is not said to tell nothing after the heal', () => {
    const tellsAtHeal = (node: Node) => {
      tellsOnce(node)
      const known: Value[] = []
      node.on('value', ({ message }) => void known.push(message))
      node.on('heal', () => {
        for (const message of [...known, 1001]) node.send('n2', { type: 'value', message })
        return { type: 'heal_ok' }
      })
    }
    const missed = [value(900, 'n1', 1001), partition(1000, 'n1', 'n2'), value(1500, 'n2', 4711)]
    expect(evidence('no-merge-after-heal', ordered(tellsOnce, [...missed, heal(3000, 'n1')]))).toBeDefined()
    expect(
      evidence('no-merge-after-heal', ordered(tellsAtHeal, [...missed, heal(3000, 'n1')])),
    ).toBeUndefined()
  })
})

describe('the sentence of', () => {
  const said = (slug: string) => evidence(slug, (runs[slug] as () => Run)())

  it('empty-list-ignored names both orders', () => {
    expect(said('empty-list-ignored')).toBe(
      'n1 was told at 3 s to block nobody, with an empty list. At 3.5 s it still said that it blocks n4, as it had been told at 2 s.',
    )
  })

  it('adds-instead-of-replaces names what stayed', () => {
    expect(said('adds-instead-of-replaces')).toBe(
      'n1 was told at 1 s to block n2 and n3 and at 2 s to block n4. At 2.5 s it said that it blocks ["n2","n3","n4"]: n2 and n3 too.',
    )
  })

  it('tells-the-others names the message', () => {
    expect(said('tells-the-others')).toBe(
      'At 1 s n1 was told to block n2, and sent n2 a "me_too". At 1.5 s n2 said that it blocks ["n1"]; no client had told it to block n1.',
    )
  })

  it('kept-for-later tells when it came and when it was known', () => {
    expect(said('kept-for-later')).toMatch(
      /^At 1\.51 s a "state" with 4711 came to n1 from n2, which it blocked\. At 3 s, as the "heal" came and before anybody else told it, n1 knew 4711\.$/,
    )
  })
})
