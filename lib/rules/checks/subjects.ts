import { formatValue } from '../../common/format.ts'
import { isAcknowledged, isForward } from '../../simulator/trace/trace-index.ts'
import type { Run } from './run.ts'

/**
 * What a check judges. A rule finds no violation in a run that has none of it, so such a run is no evidence that the
 * check holds. Returns what the run lacks, as a clause for `skip`. It's called for most runs, so keep it cheap.
 */
export type CheckSubject = (run: Run) => string | undefined

const define =
  (absence: string, isPresent: (run: Run) => boolean): CheckSubject =>
  (run) =>
    isPresent(run) ? undefined : absence

const all =
  (...parts: CheckSubject[]): CheckSubject =>
  (run) =>
    parts.reduce<string | undefined>((absence, part) => absence ?? part(run), undefined)

const replies = (...types: string[]) =>
  define(`no ${types.map((type) => formatValue(type)).join(' or ')} request succeeded`, ({ index }) =>
    index.operations.some((operation) => types.includes(operation.request.type) && isAcknowledged(operation)),
  )

/** None of these looks for values in messages, so they work with any encoding. */
export const subjects = {
  define,
  all,
  /** For a rule that requires nodes to act, so that doing nothing breaks it. */
  everyRun: (() => undefined) as CheckSubject,
  /** Successful replies to any of these types of request. */
  replies,
  /** Acknowledged writes that other nodes must get. */
  writesToSpread: (...types: string[]) =>
    all(
      replies(...types),
      define('the cluster had only one node', ({ nodes }) => nodes.length > 1),
    ),
  messages: define('the nodes exchanged no messages', ({ index }) => index.serverMessages.length > 0),
  forwards: define('no node forwarded anything', ({ index }) => index.serverMessages.some(isForward)),
  messagesOfType: (type: string) =>
    define(`no node sent a "${type}" message`, ({ index }) =>
      index.serverMessages.some(({ event }) => event.body.type === type),
    ),
  storedValues: define('no node stored anything', ({ index }) => index.replicaState.size > 0),
  /** Values that a node stored, and later removed or overwrote. */
  discardedValues: define('no node removed or replaced a value', ({ trace }) =>
    trace.events.some(({ kind }) => kind === 'forget'),
  ),
  requestsInPartition: define('no request arrived during a partition', (run) =>
    run.index.operations.some(({ invokedAt }) => run.partitionAt(invokedAt)),
  ),
  crashes: define('no node crashed', ({ trace }) => trace.events.some(({ kind }) => kind === 'crash')),
  restarts: define('no node restarted', ({ trace }) =>
    trace.events.some((event) => event.kind === 'start' && event.isRestart),
  ),
}
