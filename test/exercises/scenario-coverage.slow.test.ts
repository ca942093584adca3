import { describe, expect, it } from 'vitest'
import { isRequiredFailure } from '../../lib/grading/evaluate/evaluate.ts'
import { setUpMutants } from '../support/mutants.ts'

const loadTask = await setUpMutants()

// biome-ignore format: one row per line
it.each([
  ['1.3', 'gossips its last 100 values', 'restart', 'solution.ts', "'gossip', messages: [...seen]", "'gossip', messages: [...seen].slice(-100)"],
  ['1.3', 'stops gossiping after 20 s', 'after-idle', 'variants/stars.ts', 'stale.length === 0', 'node.now() - (globalThis.startedAt ??= node.now()) > 20_000 || stale.length === 0'],
  ['1.5', 'queues 100 values per link', 'partitioned-at-startup', 'variants/batched-acks.ts', 'link.unacked.add(', 'if (link.unacked.size < 100) link.unacked.add('],
  ['2.3', 'gossips its last 50 values', 'isolated', 'solution.ts', 'messages = [...seen]', 'messages = [...seen].slice(-50)'],
  ['3.3', 'announces its last 100 IDs', 'backlog', 'variants/stars.ts', "'i_have', ids }", "'i_have', ids: ids.slice(-100) }"],
  ['3.3', 'gossips a value only once', 'lost-repair:1', 'solution.ts', "node.send(peer, { type: 'gossip', messages })", "if (messages.length > 0) node.send(peer, { type: 'gossip', messages }); for (const value of messages) learnedAt.set(value, Infinity)"],
  ['3.4', 'accepts 100 values from peers', 'replaced-list', 'solution.ts', 'of messages) seen.add(value)', 'of messages) if (seen.size < 100) seen.add(value)'],
  ['3.4', 'extends its blocklist unless the new one is empty', 'shortened-list', 'solution.ts', 'Set(body.blocked)', 'Set(body.blocked.length > 0 ? [...blocked, ...body.blocked] : [])'],
  ['4.1', 'sends only its 50 newest elements', 'backlog', 'solution.ts', "'merge', elements: [...elements]", "'merge', elements: [...elements].slice(-50)"],
  ['4.1', 'stops gossiping after 20 s', 'backlog', 'solution.ts', 'for (const peer', 'if (performance.now() < 20_000) for (const peer'],
  ['4.2', 'sends only its 50 newest tombstones', 'backlog', 'solution.ts', '[...tombstones]', '[...tombstones].slice(-50)'],
  ['4.3', 'sends only its first 50 entries', 'backlog', 'solution.ts', 'fromEntries(store)', 'fromEntries([...store].slice(0, 50))'],
  ['4.4', 'sends only its first 50 keys', 'backlog', 'variants/stars.ts', '[...store]', '[...store].slice(0, 50)'],
  ['4.5', 'sends only its first 50 entries', 'backlog', 'variants/full-state.js', '[...store]', '[...store].slice(0, 50)'],
  ['5.3', 'sends only its 100 newest tags', 'backlog', 'solution.ts', 'fromEntries(adds)', 'fromEntries([...adds].slice(-100))'],
  ['5.5', 'skips all but 50 of the adds that a peer missed', 'backlog', 'shortcuts/pull-logs.ts', 'log.slice(offset)', 'log.slice(offset).map((delta, i) => (i < 50 ? delta : 0))'],
  ['4.1', 'compares the sums of its elements', 'lookalikes:1', 'variants/push-and-digests.ts', "[...byKey.keys()].sort().join(' ')", '[byKey.size, snapshot().reduce((sum, x) => sum + (Number(x) || x.length), 0)].join()'],
  ['4.2', 'ignores falsy elements from peers', 'lookalikes:5', 'solution.ts', 'of add_set) added', 'of add_set) if (element) added'],
  ['4.4', 'takes siblings that are equal as strings for duplicates', 'lookalikes:2', 'variants/grow-only-log.js', 'of lines) add', "of lines) if (![...writesOf(key).values()].some(({ value }) => value !== write.value && String(value) === String(write.value))) add"],
  ['4.5', 'ignores falsy values from peers', 'lookalikes:3', 'variants/full-state.js', 'if ((store.get(key)', 'if (!entry.value || (store.get(key)'],
  ['5.3', 'ignores falsy elements from peers', 'lookalikes:5', 'solution.ts', 'adds.set(tag,', 'if (element) adds.set(tag,'],
  ['4.1', 'sends its set only when it changes', 'partition', 'solution.ts', 'node.every(gossipIntervalMs, () => {', 'let sentSize = 0; node.every(gossipIntervalMs, () => { if (sentSize === elements.size) return; sentSize = elements.size'],
  ['4.3', 'drops entries from over a year in the future', 'limit-timestamp-range', 'solution.ts', 'Object.entries(entries)) merge(', 'Object.entries(entries)) if (entry.ts < node.now() / 1000 + 365 * 86_400) merge('],
  ['4.4', 'keeps dominated versions from peers for a while', 'in-flight', 'variants/stars.ts', ': pruneDominated(combined)', ': combined.filter((a, i) => combined.findIndex((b) => dominatesOrEquals(a.vc, b.vc) && dominatesOrEquals(b.vc, a.vc)) === i); node.after(1, () => store.set(key, pruneDominated(store.get(key))))'],
  ['5.3', 'acknowledges an add before it stores the element', 'lookalikes:1', 'solution.ts', 'addCount++\n    adds', 'node.after(50, () => adds.set(node.id + ++addCount, element)); new Map()'],
])('%s fails a program that %s', async (task, _, runs, file, from, to) => {
  const { gradeMutant } = await loadTask(task)
  const [result] = await gradeMutant(file, from, to, runs)
  expect(result?.findings.some(isRequiredFailure)).toBe(true)
})

it('3.2 withholds a star from a program that takes a second restart for a duplicate', async () => {
  const { gradeMutant } = await loadTask('3.2')
  const [result] = await gradeMutant(
    'variants/stars.ts',
    "node.on('catch_up', () => ({ type: 'catch_up_ok', messages: [...seen] }))",
    `const served = new Set()
    node.on('catch_up', (_, { src }) => {
      const id = [src, seen.size].join()
      const messages = served.has(id) ? [] : [...seen]
      served.add(id)
      return { type: 'catch_up_ok', messages }
    })`,
    'second-restart',
  )
  const failures = result?.findings.filter(({ finding }) => finding.kind === 'fails')
  expect(failures?.map(({ check }) => check.id)).toEqual(['catch-up'])
})

// The task allows gossip that never stops, so it doesn't limit traffic after a heal.
it('1.5 accepts a program that forwards duplicates forever, at one batch per link per second', async () => {
  const { gradeMutant } = await loadTask('1.5')
  const evaluations = await gradeMutant(
    'variants/batched-acks.ts',
    'if (seen.has(value)) return',
    '',
    'partitioned-mesh',
  )
  expect(
    evaluations.flatMap(({ findings }) => findings.filter(({ finding }) => finding.kind === 'fails')),
  ).toEqual([])
})

describe.each(['4.1', '4.2', '5.3'])('%s', (task) => {
  it.each([
    ['for its peers', "for (const peer of node.peers) await node.rpc(peer, { type: 'read' })"],
    ['200 ms', 'await new Promise((resolve) => setTimeout(resolve, 200));'],
  ])('fails a program that waits %s before it acks an add', async (_, wait) => {
    const { gradeMutant } = await loadTask(task)
    const waits = `'add', async ({ element }) => { ${wait}`
    const [result] = await gradeMutant('solution.ts', "'add', ({ element }) => {", waits, 'partition')
    expect(result?.findings.filter(isRequiredFailure).map(({ check }) => check.id)).toContain('available')
  })
})
