import { type ConflictMode, type CoverageGoal, findVersionedWrites, type Run, type Scenario } from '#checks'
import {
  buildVersionsPlan,
  createRng,
  nodeIds,
  partitionBetween,
  pickRandom,
  type Rng,
  randInt,
  toShuffled,
  VersionedWorkload,
} from '#scenarios'
import type { PlanDraft } from '#trace'
import { divergenceGoal, inFlightWritesScenario } from '../../shared-scenarios.ts'
import { searchScenario } from '../../shared-schedules.ts'
import { settledWithinMs } from './bounds.ts'
import { meetings, pairs } from './scenarios/meetings.ts'
import { schedules } from './scenarios/schedules.ts'
import { talk } from './scenarios/talk.ts'

/** Reads come this much later. */
const spareMs = 100
const settledMs = settledWithinMs + spareMs

/** A message takes longer than this: neither writer of a race can know of the other. */
const raceMs = 4
/** How far clocks are ahead: that of the first writer of a race by much more than the others. */
const ahead = { first: { least: 400, most: 1000 }, others: { least: 0, most: 300 } }

/** Each node's own client is named by its number. */
const clientOf = (node: string) => node.replace('n', 'c')

/**
 * Two clients write one key at two of three nodes, at the same time and without knowing of each other; later one of
 * them has read both, and writes again. A second key is written twice as well, but the second time by who had read it;
 * a third likewise, but in no time and at the other node, so that the clock of what covers need not be the later one.
 * The same in both modes: nothing but the mode depends on the mode. With odd seeds clocks disagree, and the first write bears
 * the later one; with even ones they agree, and the race is a tie.
 */
function race(mode: ConflictMode, seed: number): PlanDraft {
  const random = createRng(seed, 'race')
  const nodes = nodeIds(3)
  const story = new VersionedWorkload(nodes)
  const [one = '', other = ''] = toShuffled(random, nodes)
  const [at, isTie] = [200 + randInt(random, 0, 99), seed % 2 === 0]
  const skewOf = (node: string) => {
    const { least, most } = node === one ? ahead.first : ahead.others
    return randInt(random, least, most)
  }
  const skew = isTie ? {} : Object.fromEntries(nodes.map((node) => [node, skewOf(node)]))
  const note = { key: 'note', client: clientOf(one), node: one }
  const cart = { key: 'cart', at, client: clientOf(one), node: one }
  story.setMode(mode)
  story.write({ ...cart, value: 'milk' })
  const later = isTie ? at : at + randInt(random, 1, raceMs)
  story.write({ ...cart, at: later, client: clientOf(other), node: other, value: 'bread' })
  story.write({ ...note, at: at + 50, value: 'call Ann' })
  const draft = { key: 'draft', at: at + 100, client: clientOf(one), node: one }
  const seen = story.write({ ...draft, value: 'Dear Ann' })
  const covering = { ...draft, at: later + 100, client: clientOf(other), node: other }
  story.write({ ...covering, value: 'Dear Ann, dear Bob', context: seen })
  story.assumeSynced()
  const readAt = at + 100 + settledMs
  story.readAll(readAt)
  const both = story.contextAt(one, 'cart')
  story.write({ ...cart, at: readAt + 100, value: 'milk and bread', context: both })
  const heard = story.contextAt(other, 'note')
  story.write({
    ...note,
    at: readAt + 100,
    client: clientOf(other),
    node: other,
    value: 'done',
    context: heard,
  })
  story.readAll(readAt + 100 + settledMs)
  const until = readAt + 100 + settledMs + spareMs
  return buildVersionsPlan(story, { skew, until })
}

/** One of two clocks is so much behind; within this time its node's clients write so often. */
const behind = { ms: 900, writes: 8, everyMs: 100 }

/**
 * In lww mode a node whose clock is behind takes write after write, while the other's comes to it, and each is read at
 * once. Who takes the clock of a write from what is there keeps the last of them; so the other node has the last word.
 */
function late(random: Rng): PlanDraft {
  const nodes = nodeIds(2)
  const [slow = '', fast = ''] = toShuffled(random, nodes)
  const story = new VersionedWorkload(nodes)
  story.setMode('lww')
  const at = 200 + randInt(random, 0, 99)
  const ahead = { key: 'x', client: clientOf(fast), node: fast }
  story.write({ ...ahead, at, value: 'ahead' })
  for (let count = 1; count <= behind.writes; count++) {
    const when = at + count * behind.everyMs
    story.write({ key: 'x', client: clientOf(slow), node: slow, at: when, value: `late ${count}` })
    story.read(when, slow, 'x')
  }
  const lastAt = at + 2 * behind.ms
  story.write({ ...ahead, at: lastAt, value: 'last' })
  story.readAll(lastAt + settledMs)
  return buildVersionsPlan(story, {
    skew: { [fast]: behind.ms },
    until: lastAt + settledMs + spareMs,
  })
}

const keysInHalves = ['', '__proto__', 'cart']

/** Five nodes that know the same are cut in two; both sides write. After the heal somebody settles what there is. */
function halves(mode: ConflictMode, seed: number): PlanDraft {
  const random = createRng(seed, 'halves')
  const nodes = nodeIds(5)
  const story = new VersionedWorkload(nodes)
  const order = toShuffled(random, nodes)
  const sides = [order.slice(0, 2), order.slice(2)]
  story.setMode(mode)
  const known = new Map(
    keysInHalves.map((key, index) => {
      const node = pickRandom(random, nodes)
      return [
        key,
        story.write({ at: 100 + 50 * index, client: clientOf(node), node, key, value: `${key} at first` }),
      ]
    }),
  )
  story.assumeSynced()
  const from = 100 + 50 * keysInHalves.length + settledMs
  const to = from + 3000
  const values = new Map(keysInHalves.map((key) => [key, awkwardValues(random, key)]))
  for (let index = 0; index < 4 * keysInHalves.length; index++) {
    const key = keysInHalves[index % keysInHalves.length] as string
    const round = Math.floor(index / keysInHalves.length)
    const node = pickRandom(random, sides[round % 2] ?? nodes)
    // Every key gets a write on each side that builds on what all know, and then others that may be blind.
    const context = round < 2 || random() < 0.5 ? (known.get(key) ?? {}) : {}
    const value = values.get(key)?.[round] ?? round
    story.write({
      at: from + 100 + 150 * index + randInt(random, 0, 49),
      client: clientOf(node),
      node,
      key,
      value,
      context,
    })
  }
  story.assumeSynced()
  story.readAll(to + settledMs)
  for (const [index, key] of keysInHalves.slice(1).entries()) {
    const node = pickRandom(random, nodes)
    const at = to + settledMs + 100 + 50 * index
    const context = story.contextAt(node, key)
    story.write({ at, client: clientOf(node), node, key, value: `${key} at last`, context })
  }
  const readAt = to + 2 * settledMs + 200
  story.readAll(readAt)
  const cut = {
    kind: 'partition' as const,
    name: 'halves',
    from,
    to,
    links: partitionBetween(order.slice(0, 2), order.slice(2)),
  }
  return buildVersionsPlan(story, { faults: [cut], until: readAt + spareMs })
}

/** One of them is as good as nothing to a careless program. */
function awkwardValues(random: Rng, key: string) {
  return toShuffled(random, [0, { a: [1], b: '1' }, `${key} in words`, ['1', 1]])
}

const historyKeys = Array.from({ length: 8 }, (_, index) => `k${index + 1}`)
const phaseMs = 1500

/**
 * Three nodes that meet two at a time, in any order, while their clients write; messages are lost, doubled and
 * overtake each other until all may meet. Every key has a history of its own: four writes, anywhere, blind or not.
 */
function orders(random: Rng): PlanDraft {
  const nodes = nodeIds(3)
  const story = new VersionedWorkload(nodes)
  const phases = [[], ...toShuffled(random, pairs(nodes))]
  const end = phases.length * phaseMs
  story.setMode('vv')
  const writes = historyKeys.flatMap((key) =>
    [0, 1, 2, 3].map((step) => ({ key, step, at: randInt(random, 50, end - 100) })),
  )
  for (const { key, step, at } of writes.toSorted((a, b) => a.at - b.at)) {
    const node = pickRandom(random, nodes)
    const context = random() < 0.5 ? {} : story.contextAt(node, key)
    story.write({
      at,
      client: clientOf(node),
      node,
      key,
      value: `${key}${'abcd'[step]}`,
      context,
    })
  }
  story.readAll(end + settledMs)
  return buildVersionsPlan(story, {
    faults: [...meetings(nodes, phases, phaseMs), { kind: 'loss', from: 0, to: end, probability: 0.1 }],
    ...{ duplicate: 0.1, reorder: 0.2, reorderMs: 200, until: end + settledMs + spareMs },
  })
}

/** Neither writer's node showed what the other had written when it took its own. */
const raced: CoverageGoal = {
  name: 'two nodes take a write of one key, and neither knows of the other',
  isMet(run: Run) {
    const [one, other] = findVersionedWrites(run).filter(({ key }) => key === 'cart')
    const learned = one && run.index.replicaState.get(JSON.stringify(one.label))?.learned
    return (
      one !== undefined &&
      other !== undefined &&
      !((learned?.get(other.operation.node)?.id ?? Infinity) < other.arrival.id)
    )
  },
}

function talkPlan(mode: ConflictMode): PlanDraft {
  const story = talk(mode)
  return buildVersionsPlan(story, {
    until: story.until,
    latency: { kind: 'constant', ms: 10 },
  })
}

export const scenarios: Scenario[] = [
  {
    name: 'talk-vv',
    title: 'One node and its clients, in vv mode: blind writes, old contexts, contexts that cover all.',
    seeds: 1,
    plan: () => talkPlan('vv'),
  },
  {
    name: 'talk-lww',
    title: 'The same talk with one node in lww mode.',
    seeds: 1,
    plan: () => talkPlan('lww'),
  },
  {
    name: 'race-vv',
    title:
      'Three nodes in vv mode; two clients write one key at two of them at once, and later one settles it.',
    seeds: 2,
    plan: (_, seed) => race('vv', seed),
    coverageGoals: [raced],
  },
  {
    name: 'race-lww',
    title: 'The very same race in lww mode.',
    seeds: 2,
    plan: (_, seed) => race('lww', seed),
    coverageGoals: [raced],
  },
  {
    name: 'behind-lww',
    title: 'Two nodes in lww mode; one whose clock is behind takes writes of what the other has written.',
    seeds: 1,
    plan: (_, seed) => late(createRng(seed, 'behind')),
  },
  {
    name: 'orders',
    title:
      'Three nodes in vv mode that meet two at a time; eight keys of four writes each, on a bad network.',
    seeds: 2,
    plan: orders,
  },
  {
    name: 'halves-vv',
    title: 'Five nodes in vv mode, cut in two while both sides write.',
    seeds: 2,
    plan: (_, seed) => halves('vv', seed),
    coverageGoals: [divergenceGoal],
  },
  {
    name: 'halves-lww',
    title: 'The same cut in lww mode.',
    seeds: 1,
    plan: (_, seed) => halves('lww', seed),
    coverageGoals: [divergenceGoal],
  },
  inFlightWritesScenario(({ nodes, writes, lastAt }) => {
    const story = new VersionedWorkload(nodes)
    story.setMode('vv')
    for (const { at, node, key, value } of writes)
      story.write({ at, node, key, value, client: clientOf(node), context: story.contextAt(node, key) })
    story.readAll(lastAt + settledMs)
    return buildVersionsPlan(story, { until: lastAt + settledMs + spareMs })
  }),
  searchScenario(schedules),
]
