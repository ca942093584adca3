import {
  areVectorsEqual,
  findVersionedWrites,
  formatTime,
  formatValue,
  parseReadVersions,
  type Run,
  type VersionedValue,
  type VersionedWrite,
} from '#checks'
import { canonicalJson, type EventOf, type Operation } from '#trace'
import { keyText, versionsText } from './version-words.ts'

/** A client's `vv_read` that was answered. */
export type Reading = {
  operation: Operation
  arrival: EventOf<'deliver'>
  key: string
  node: string
  /** The versions in the answer; none where it was error 20, undefined where it was anything else. */
  shown: VersionedValue[] | undefined
  /** What had been written under the key, anywhere, when it came. */
  before: VersionedWrite[]
}

const keyDoesNotExist = 20

/** In the order in which they arrived. */
export function readingsOf(run: Run): Reading[] {
  const writes = findVersionedWrites(run)
  return run.index.operations
    .flatMap((operation): Reading[] => {
      const { request, node, reply, sent } = operation
      const [arrival] = sent.deliveries
      if (request.type !== 'vv_read' || arrival === undefined || reply === undefined) return []
      const key = request.key as string
      const before = writes.filter((written) => written.key === key && written.arrival.id < arrival.id)
      return [
        {
          operation,
          arrival,
          key,
          node,
          shown: isUnknown(operation) ? [] : parseReadVersions(reply.body),
          before,
        },
      ]
    })
    .sort((a, b) => a.arrival.id - b.arrival.id)
}

/** Whether the answer says that the key does not exist. */
export function isUnknown({ reply }: Operation): boolean {
  return reply?.body.type === 'error' && reply.body.code === keyDoesNotExist
}

/** The write that a version comes from. */
export function writeOf(
  { value, vc }: VersionedValue,
  among: readonly VersionedWrite[],
): VersionedWrite | undefined {
  return among.find(
    (written) => canonicalJson(written.value) === canonicalJson(value) && areVectorsEqual(written.vc, vc),
  )
}

/** The question and its answer, as the beginning of a sentence. */
export function readingText({ operation, arrival, key, node, shown }: Reading): string {
  const asked = `At ${formatTime(arrival.at)} ${operation.client} read ${keyText(key)} at ${node} and was answered`
  if (isUnknown(operation)) return `${asked} error 20`
  if (shown === undefined) return `${asked} ${formatValue(operation.reply?.body)}`
  return `${asked} ${versionsText(shown)}, with conflict ${formatValue(operation.reply?.body.conflict)}`
}
