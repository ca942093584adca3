import { formatDifference } from '../../../rules/checks/excerpt.ts'
import { fail, type Violation } from '../../../rules/checks/finding.ts'
import { step } from '../../../rules/checks/steps.ts'
import { canonicalJson } from '../../../simulator/protocol/canonical-json.ts'
import type { Json, Value } from '../../../simulator/protocol/message.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { findView, listNumbers, type StoreAccess } from './store-accesses.ts'
import type { StoredCount } from './stored-count.ts'

/** Blames stale reads only if each wrong read returned what its node saw, and fresh values would have made it right. */
export function explainStaleCount(
  accesses: StoreAccess[],
  wrongReads: Operation[],
  { sum }: StoredCount,
  isAcceptable: (total: number) => boolean,
): Violation | undefined {
  const nodes = [...new Set(accesses.map(({ request }) => request.src))]
  const causes = wrongReads.map((read) =>
    // A node that doesn't use the store may have asked one that does.
    (nodes.includes(read.node) ? [read.node] : nodes)
      .map((node) => findView(accesses, node, read))
      .find((view) => sum(view, 'seen') === read.reply?.body.value && isAcceptable(sum(view, 'after')))
      ?.find((access) => sum([access], 'seen') !== sum([access], 'after')),
  )
  return describeIfComplete(causes)
}

/** Blames stale reads only if they hid every `lost` value that a final read lacks. `list` is the field of a read's values. */
export function explainStaleSet(
  accesses: StoreAccess[],
  finalReads: Operation[],
  lost: Value[],
  list: string,
): Violation | undefined {
  const toSet = (value: Json | undefined) => new Set<Value>(listNumbers(value).map(({ number }) => number))
  const causes = finalReads.flatMap((read) => {
    const returned = toSet(read.reply?.body[list])
    const stale = findView(accesses, read.node, read)
      .filter(({ seen, after }) => canonicalJson(seen ?? null) !== canonicalJson(after ?? null))
      .map((access) => ({ access, seen: toSet(access.seen), held: toSet(access.after) }))
    return lost
      .filter((value) => !returned.has(value))
      .map((value) => stale.find(({ seen, held }) => held.has(value) && !seen.has(value))?.access)
  })
  return describeIfComplete(causes)
}

/** `causes` has an entry for each error: the stale access that accounts for it, if any. */
function describeIfComplete(causes: (StoreAccess | undefined)[]): Violation | undefined {
  const [first] = causes
  if (first === undefined || causes.includes(undefined)) return undefined
  const { request, seen, after } = first
  const { src, body } = request
  const key = canonicalJson(body.key ?? null)
  const action = body.type === 'read' ? `read ${key} from` : `confirmed ${key} with a no-op ${body.type} on`
  return fail({
    reason: 'stale-read',
    message:
      `${src} got a stale read. ` +
      'seq-kv is sequentially consistent: a request that changes nothing, ' +
      "such as a read or a cas from a value to itself, may see a state as old as the node's own last operation. " +
      'Write a new value first to catch up.',
    steps: [
      step.event(
        request,
        `${src} ${action} seq-kv and got ${formatDifference(seen, after).join(', though it was ')} by then.`,
      ),
    ],
  })
}
