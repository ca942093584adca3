import { formatTime, formatValue, type Mistake } from '#checks'
import { findStoreWrites, modifiedPrototypeMessage } from '#trace'
import { requests } from '../bounds.ts'

export const keysInAnObject: Mistake = {
  slug: 'keys-in-an-object',
  title: 'Keys are fields of an object, which has some of its own',
  explainsCrashes: true,
  cause:
    'The store is a plain object, or entries travel as one. Every object inherits fields such as "constructor", and setting "__proto__" sets no field at all.',
  fix: 'Keep the store in a Map, and send entries as a list: [{ key, value, … }].',
  /** A node told, or stumbled over, what every object inherits under a name that nobody had written; or lost "__proto__". */
  evidence(run) {
    const writes = findStoreWrites(run.index, requests)
    const { end } = run.trace
    const setProto = writes.find(({ key }) => key === '__proto__')
    if (setProto !== undefined && end.kind === 'threw' && end.error.includes(modifiedPrototypeMessage))
      return `${setProto.operation.client} wrote under the key "__proto__" at ${formatTime(setProto.received.at)}. At ${formatTime(end.at)} ${end.node} could not send what it had made of that: ${end.error}.`
    // A node that has an answer for every key has another fault.
    const knowsMissing = run.index.operations.some(
      ({ request, reply }) =>
        request.type === requests.read &&
        !(String(request.key) in {}) &&
        reply?.body.type === 'error' &&
        reply.body.code === 20,
    )
    if (!knowsMissing) return undefined
    // So has one that loses ordinary keys too.
    const losesOthers = run.index.operations.some(
      ({ node, request, reply, sent }) =>
        request.type === requests.read &&
        !(String(request.key) in {}) &&
        reply?.body.type === 'error' &&
        writes.some(
          (write) =>
            write.node === node &&
            write.key === request.key &&
            write.value &&
            write.received.id < sent.event.id,
        ),
    )
    for (const { node, request, reply, sent } of run.index.operations) {
      const key = String(request.key)
      const [asked] = sent.deliveries
      if (request.type !== requests.read || asked === undefined || !(key in {})) continue
      const written = writes.filter((write) => write.key === key && write.received.id < asked.id)
      const here = written.findLast((write) => write.node === node)
      const isError = reply?.body.type === 'error' && reply.body.code === 20
      const read = `At ${formatTime(asked.at)} ${node} was asked for the key ${formatValue(key)}`
      if (written.length === 0 && reply !== undefined && !isError)
        return `${read}, which no client had ever written, and answered ${formatValue(reply.body)}. Every object has a field of that name.`
      const threw = reply === undefined && end.kind === 'threw' && end.node === node && end.at === asked.at
      if (written.length === 0 && threw && end.while.includes(`"${requests.read}"`))
        return `${read}, which no client had ever written, and could not answer: ${end.error}. Every object has a field of that name.`
      if (here !== undefined && key === '__proto__' && isError && here.value && !losesOthers)
        return `${read}, which ${here.operation.client} had written there at ${formatTime(here.received.at)}, and answered with error 20. To set the field "__proto__" of an object sets no field.`
    }
    return undefined
  },
}
