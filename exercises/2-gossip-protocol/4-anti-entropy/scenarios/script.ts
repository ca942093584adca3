import type { ScriptStep } from '#checks'
import type { Body, Value } from '#trace'

/** A script step and its target node. `copies` fills request fields from the previous reply. */
type NodeStep = ScriptStep & { node: string; copies?: { [field: string]: string } }

/** Most requests go to `node`. The two nodes are partitioned from each other. */
export const scriptNodes = { node: 'n1', other: 'n2' } as const
const { node, other } = scriptNodes

const syncRequest = (messages: Value[] | null): Body => ({
  type: 'digest_sync',
  remote_digest: 'mismatch',
  remote_messages: messages,
})

/** Sends a digest that doesn't match. */
const syncMismatch = (messages: Value[] | null, transferred: number, mergedValues: Value[]): NodeStep => ({
  node,
  request: syncRequest(messages),
  expect(reply) {
    const { type, match, transferred: reported, local_messages, ...others } = reply
    const [extra] = Object.keys(others)
    if (type !== 'digest_sync_ok') return 'expected a "digest_sync_ok"'
    if (match !== false)
      return "expected match: false, because the digest differed from the node's when the request arrived"
    if (reported !== transferred) {
      return `expected transferred: ${transferred}, the number of new values in ${JSON.stringify(messages)}`
    }
    if (toSetKey(local_messages) !== toSetKey(mergedValues))
      return `expected local_messages: ${JSON.stringify(mergedValues)}, the full state after the merge`
    return extra === undefined ? undefined : `the field "${extra}" is not documented`
  },
})

/** Sends a digest that matches only after the merge, to catch nodes that merge before comparing. */
const syncMismatchUntilMerged = (
  messages: Value[],
  transferred: number,
  mergedValues: Value[],
): NodeStep => ({
  ...syncMismatch(messages, transferred, mergedValues),
  copies: { remote_digest: 'digest' },
})

function toSetKey(list: unknown): string {
  return Array.isArray(list)
    ? list
        .map((value) => JSON.stringify(value))
        .sort()
        .join()
    : ''
}

/** Sends the digest from the previous reply, which matches the node's state. */
const syncMatch = (messages: Value[] | null): NodeStep => ({
  node,
  request: syncRequest(messages),
  copies: { remote_digest: 'digest' },
  expect(reply) {
    const expected = { type: 'digest_sync_ok', match: true, transferred: 0 }
    const isExpected = reply.match === true && reply.transferred === 0 && Object.keys(reply).length === 3
    return isExpected
      ? undefined
      : `expected ${JSON.stringify(expected)}, because the request carried the digest just reported for the same set`
  },
})

const digest = (count: number, target: string = node): NodeStep => ({
  node: target,
  request: { type: 'digest' },
  expect: (reply) =>
    reply.type === 'digest_ok' && reply.count === count ? undefined : `expected count ${count}`,
})
const read = (messages: Value[]): NodeStep => ({
  node,
  request: { type: 'read' },
  expect: { type: 'read_ok', messages },
})
const readUnchanged = (messages: Value[]): NodeStep => ({
  node,
  request: { type: 'read' },
  expect: ({ messages: actual }) =>
    toSetKey(actual) === toSetKey(messages)
      ? undefined
      : `expected ${JSON.stringify(messages)}, because a "digest_sync" with a matching digest must not change the state`,
})
const add = (message: Value, target: string = node): NodeStep => ({
  node: target,
  request: { type: 'broadcast', message },
  expect: { type: 'broadcast_ok' },
})

const allValues: Value[] = [1, '1', 2, '', 0, '__proto__']

export const script: NodeStep[] = [
  read([]),
  digest(0),
  syncMatch(null),
  syncMismatch(null, 0, []),
  add(1),
  add('1'),
  digest(2),
  syncMatch(null),
  digest(2),
  add(1),
  digest(2),
  syncMatch([1, '1']),
  digest(2),
  syncMatch([1, 'new', 7]),
  readUnchanged([1, '1']),
  syncMismatch(null, 0, [1, '1']),
  digest(2),
  syncMismatch(['1', 2, 2, '', 0], 3, [1, '1', 2, '', 0]),
  digest(5),
  syncMismatch([], 0, [1, '1', 2, '', 0]),
  syncMismatch(['', 2, '1', 1], 0, [1, '1', 2, '', 0]),
  syncMismatch(['__proto__', 1], 1, allValues),
  digest(6),
  syncMatch(null),
  read(allValues),
  ...[...allValues].reverse().map((value) => add(value, other)),
  add('late', other),
  digest(7, other),
  syncMismatchUntilMerged(['late'], 1, [...allValues, 'late']),
  digest(7, other),
  syncMatch(null),
  read([...allValues, 'late']),
]
