import type { Report } from '../../report/report.ts'
import type { Run } from '../../rules/checks/run.ts'
import { countIncompleteValues, measureTraffic, summarizeLatency } from '../../rules/checks/values/metrics.ts'
import type { Grader } from '../../rules/grader/grader.ts'
import { harnessClientId } from '../../simulator/protocol/message.ts'

/**
 * A whole run's cost and latency, without the metrics that have no meaning in that run. Times are simulated
 * milliseconds, and bytes include the JSON envelope. As in Maelstrom, `msgsPerOp` counts reads as operations.
 * Traffic counts from time 0, so that the length of startup doesn't affect it.
 */
export function computeMetrics(
  run: Run,
  { writeType, replicas }: Pick<Grader, 'writeType' | 'replicas'>,
): Report['metrics'] {
  const workload = replicas && 'workload' in replicas ? replicas.workload : undefined
  const writeTypes = [writeType, workload?.removeType, workload?.merge?.writeType]
  const operations = run.index.operations.filter(({ client }) => client !== harnessClientId)
  const writes = operations.filter(({ request }) => writeTypes.includes(request.type)).length
  const { messages, bytes } = measureTraffic(run)
  // In any other model, a correct replica can skip a state: a counter's total, or an overwritten or removed value.
  const latency = replicas?.kind === 'value-set' && summarizeLatency(run, { workload })
  const metrics = {
    operations: operations.length,
    writes: writes || undefined,
    serverMessages: messages,
    serverBytes: bytes,
    // Clients only read a membership list, so they cause none of its traffic.
    msgsPerOp: replicas?.kind === 'membership' ? undefined : messages / operations.length,
    msgsPerWrite: messages / writes,
    ...(latency && {
      medianPropagationMs: latency.medianMs,
      maxPropagationMs: latency.maxMs,
      incompleteValues: countIncompleteValues(run, workload) || undefined,
    }),
  }
  return Object.fromEntries(
    Object.entries(metrics).filter((entry): entry is [string, number] => Number.isFinite(entry[1])),
  )
}
