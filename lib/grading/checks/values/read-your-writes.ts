import { type Finding, holds } from '../finding.ts'
import { formatTime, formatValue } from '../format.ts'
import type { Run } from '../run.ts'
import { getWritesByValue, type SetWorkload } from './set-workload.ts'

/** A node shows a value itself from the moment its client has the acknowledgement, at the latest. */
export function checkReadYourWrites(run: Run, workload: SetWorkload): Finding {
  for (const [key, writes] of getWritesByValue(run, workload)) {
    for (const { node, client, request, reply } of writes) {
      const learned = run.index.replicaState.get(key)?.learned.get(node)
      // Never shown at all is lost, and told as such.
      if (learned === undefined || reply?.body.type !== `${workload.write}_ok`) continue
      if (learned.at <= reply.at) continue
      const value = formatValue(request[workload.field])
      return {
        kind: 'fails',
        at: reply.at,
        message: `At ${formatTime(reply.at)} ${node} answered ${client}'s "${workload.write}" of ${value} with "${reply.body.type}". Its "${workload.read}" should show ${value} from then on; it did from ${formatTime(learned.at)} on.`,
      }
    }
  }
  return holds
}
