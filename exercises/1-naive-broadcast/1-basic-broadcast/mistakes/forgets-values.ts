import { findValuesInBody, formatTime, formatValue, getWrittenValues, type Mistake, type Run } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isClient, isForward, type Value, valueKey } from '#trace'

export const forgetsValues: Mistake = {
  slug: 'forgets-values',
  title: 'A value that was seen counts as new again',
  cause:
    'The node forgets which values it has seen, after a while or when others have come. When such a value comes again, it goes round the whole network once more.',
  fix: 'Remember every value that was ever seen, for the whole run, and pass on only what is not among them.',
  supersedes: ['no-dedup'],
  /**
   * A node passed a value on that a neighbour had sent, later took it for known, and later still passed it on again. Who
   * passes on every receipt never does the second.
   */
  evidence(run) {
    for (const { node, value, receipts } of receiptsOf(run)) {
      const first = receipts.findIndex(({ isPassedOn }) => isPassedOn)
      // Where it came twice at one moment, nobody can tell which of them was passed on.
      const isNewAt = new Set(receipts.flatMap(({ at, isPassedOn }) => (isPassedOn ? [at] : [])))
      const known = receipts.findIndex(({ at }, index) => index > first && !isNewAt.has(at))
      const again = receipts.find(({ isPassedOn }, index) => index > known && isPassedOn)
      if (first < 0 || known < 0 || again === undefined) continue
      const [firstAt, knownAt] = [first, known].map((index) => formatTime(receipts[index]?.at ?? 0))
      return `${node} got ${formatValue(value)} at ${firstAt} and passed it on. When it came again, at ${knownAt}, ${node} knew it; when it came at ${formatTime(again.at)}, ${node} passed it on as if it were new.`
    }
    return undefined
  },
}

/** The messages from neighbours that brought a node a value while it had others to tell. */
type Receipts = { node: string; value: Value; receipts: { at: number; isPassedOn: boolean }[] }

function receiptsOf(run: Run): Receipts[] {
  const { trace, index } = run
  const { topology = {} } = trace.plan
  const values = getWrittenValues(run, workload)
  const passedOn = new Map<number | undefined, Set<Value>>()
  for (const sent of index.serverMessages) {
    if (isForward(sent)) passedOn.set(sent.event.cause, findValuesInBody(sent.event.body, values))
  }
  const found = new Map<string, Receipts>()
  for (const event of trace.events) {
    if (event.kind !== 'deliver' || isClient(event.dest) || isClient(event.src)) continue
    const { id, at, src, dest: node } = event
    const body = index.sent[event.message]?.event.body
    if (body === undefined || topology[node]?.every((neighbour) => neighbour === src) !== false) continue
    for (const value of findValuesInBody(body, values)) {
      const key = `${node} ${valueKey(value)}`
      const its = found.get(key) ?? { node, value, receipts: [] }
      found.set(key, its)
      its.receipts.push({ at, isPassedOn: passedOn.get(id)?.has(value) === true })
    }
  }
  return [...found.values()]
}
