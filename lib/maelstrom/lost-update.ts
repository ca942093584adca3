import { formatValue } from '../common/format.ts'
import { fail, type Violation } from '../rules/checks/finding.ts'
import { step } from '../rules/checks/steps.ts'
import { canonicalJson } from '../simulator/protocol/canonical-json.ts'
import { isService, type Json } from '../simulator/protocol/message.ts'
import type { SentMessage, TraceIndex } from '../simulator/trace/trace-index.ts'
import type { WorkloadResult } from './workload-result.ts'

/** A request to a key-value service, with the value that it read or wrote. */
type Access = { request: SentMessage['event']; reply: SentMessage['event']; value: Json | undefined }

/** Explains the first read-modify-write that overwrote another node's update to a counter in a key-value service. */
export function explainLostUpdate({ sent }: TraceIndex, workload: WorkloadResult): Violation | undefined {
  const acceptable = workload.acceptable as [number, number][]
  for (const accesses of groupAccessesByKey(sent)) {
    const stored = accesses.findLast(isUpdate)?.value
    // If the store ended up with the right sum, any overwritten update was repaired.
    if (typeof stored !== 'number' || acceptable.some(([min, max]) => min <= stored && stored <= max))
      continue
    const lastAccess = new Map<string, Access>()
    let update: Access | undefined
    for (const access of accesses) {
      const { src, body } = access.request
      const read = lastAccess.get(src)
      const isReadModifyWrite = body.type === 'write' && read?.request.body.type === 'read'
      if (isReadModifyWrite && update && update.request.src !== src)
        if (update.value !== read.value && update.value !== access.value)
          return describeLostUpdate(read, update, access)
      lastAccess.set(src, access)
      if (isUpdate(access)) update = access
    }
  }
  return undefined
}

const isUpdate = ({ reply }: Access) => reply.body.type === 'write_ok' || reply.body.type === 'cas_ok'

/** Each group is in the order in which the service handled the requests. */
function groupAccessesByKey(sent: readonly SentMessage[]): Access[][] {
  const groups = new Map<string, Access[]>()
  for (const { event: request, reply } of sent) {
    if (!isService(request.dest) || reply === undefined) continue
    const key = canonicalJson([request.dest, request.body.key ?? null])
    const group = groups.get(key) ?? []
    const value = reply.event.body.value ?? request.body.to ?? request.body.value
    group.push({ request, reply: reply.event, value })
    groups.set(key, group)
  }
  return [...groups.values()].map((group) => group.sort((a, b) => a.reply.id - b.reply.id))
}

function describeLostUpdate(read: Access, update: Access, write: Access): Violation {
  const { src, dest, body } = write.request
  const key = formatValue(body.key)
  const result = read.value === undefined ? 'found no value' : `got ${formatValue(read.value)}`
  const steps: [Access, string][] = [
    [read, `${src} read ${key} from ${dest} and ${result}.`],
    [update, `${update.request.src} set ${key} to ${formatValue(update.value)}.`],
    [write, `${src} overwrote ${key} with ${formatValue(write.value)}.`],
  ]
  return fail({
    reason: 'lost-update',
    message: `Lost update: ${src} overwrote a value that it never read. A read followed by a write isn't atomic. Use cas and retry if it fails, or give each node its own key.`,
    // A stale read can come after the update that it missed.
    steps: steps
      .sort(([a], [b]) => a.reply.id - b.reply.id)
      .map(([{ reply }, text]) => step.event(reply, text)),
  })
}
