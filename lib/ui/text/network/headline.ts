import { formatDuration, formatExactTime, pluralize } from '../../../common/format.ts'
import { isCounter } from '../../models/cluster/network-view.ts'
import { formatValueLabel, listHolders, listRunningNodes } from '../../models/cluster/propagation.ts'
import { describeReporters } from '../../models/cluster/topology-shape.ts'
import { countInFlight, listDuplicates } from '../../models/cluster/value-flow.ts'
import { expectElement } from '../../models/expected/elements.ts'
import { judgeNodes } from '../../models/network/node-status.ts'
import { buildCounterModel } from '../../models/table/counter-table.ts'
import { hasLatencies, measureSpread } from '../../models/table/latency.ts'
import type { NetworkSubject } from '../../models/viewer/network-subject.ts'

/** The clauses of the network's headline, most important first, such as "3 of 5 nodes have 42" and "2 in flight". */
export function summarizeNetwork(subject: NetworkSubject): string[] {
  const { network, flow, cursor } = subject
  if (network.shape.reportedBy) return [`links from the tree_info of ${describeReporters(network.shape)}`]
  const clauses = isCounter(network) ? summarizeCounter(subject) : summarizeValue(subject)
  const duplicates = cursor.marksDuplicates ? listDuplicates(flow, cursor.at).length : 0
  if (duplicates > 0) clauses.push(pluralize(duplicates, 'duplicate'))
  const inFlight = countInFlight(flow, cursor.at)
  if (inFlight > 0) clauses.push(`${inFlight} in flight`)
  return clauses
}

function summarizeCounter({ network, flow, cursor }: NetworkSubject): string[] {
  const { summary } = buildCounterModel(network, cursor)
  const drops = flow.transmissions.filter(
    ({ endsAt, outcome }) => endsAt <= cursor.at && outcome !== 'arrives',
  )
  return drops.length > 0 ? [summary, `${pluralize(drops.length, 'message')} dropped`] : [summary]
}

function summarizeValue({ network, flow, cursor }: NetworkSubject): string[] {
  const { value } = flow
  if (value === undefined) return []
  const running = [...judgeNodes(network, flow, cursor).values()].filter(({ marker }) => marker !== 'down')
  const label = formatValueLabel(value)
  const holders = listHolders(value, cursor.at).length
  const wasStored = [...value.presence.values()].some(([first]) => first && first.from <= cursor.at)
  if (wasStored && running.length > 0 && running.every(({ mark }) => mark === undefined)) {
    if (running.every(({ marker }) => marker === 'replaced')) return [`${label} was overwritten`]
    if (running.every(({ marker }) => marker === 'removed')) return [`${label} was removed`]
  }
  const noun = running.length < network.propagation.nodes.length ? 'running node' : 'node'
  const share = `${holders} of ${pluralize(running.length, noun)} ${holders === 1 ? 'has' : 'have'}`
  if (flow.removedAt <= cursor.at && expectElement(network, value, cursor.at).outcome === 'absent')
    return [holders === 0 ? `${label} was removed` : `${label} was removed, but ${share} it`]
  const reach = `${share} ${label}`
  const late = running.filter(({ mark }) => mark === 'late').length
  if (late === 0) return [reach]
  if (!hasLatencies(network)) return [reach, `${late} late`]
  const { ms, isComplete } = measureSpread(value, listRunningNodes(network.propagation, cursor.at), cursor.at)
  const limitMs = network.trace.plan.expects?.latency?.maxMs
  const lateness = limitMs === undefined ? `${late} late` : `${late} late (limit ${formatDuration(limitMs)})`
  return isComplete ? [reach, lateness, `slowest ${formatExactTime(ms)}`] : [reach, lateness]
}
