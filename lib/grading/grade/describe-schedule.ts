import type { Plan } from '../../simulator/trace/plan.ts'
import { formatList, formatTime, formatValue } from '../checks/format.ts'
import type { Run } from '../checks/run.ts'

type Step = { at: number; text: string }

/** What a search chose for a run, in the order of time: the requests, the cuts, and each message that had a fault. */
export function describeSchedule(run: Run): string[] {
  const { plan } = run.trace
  const requests = plan.operations
    .filter(({ at }) => at <= (plan.calmAt ?? plan.until))
    .map(({ at, client, node, body }) => ({ at, text: `${client} asks ${node} ${formatValue(body)}.` }))
  return [...requests, ...cutSteps(plan), ...messageSteps(run)]
    .filter(({ at }) => run.trace.end.kind === 'finished' || at <= run.trace.end.at)
    .sort((a, b) => a.at - b.at)
    .map(({ at, text }) => `At ${formatTime(at)} ${text}`)
}

function cutSteps({ faults }: Plan): Step[] {
  return faults.flatMap((fault) => {
    if (fault.kind !== 'partition') return []
    const ways = fault.links
      .map(({ from, to }) => `from ${formatList(from)} to ${formatList(to)}`)
      .join(' or ')
    return { at: fault.from, text: `a cut begins: nothing gets ${ways} until ${formatTime(fault.to)}.` }
  })
}

function messageSteps({ trace: { plan }, index }: Run): Step[] {
  const usual = plan.latency.kind === 'constant' ? plan.latency.ms : 0
  const counts = new Map<string, number>()
  return index.serverMessages.flatMap(({ event: { at, src, dest, body } }) => {
    const link = `${src}>${dest}`
    counts.set(link, (counts.get(link) ?? 0) + 1)
    const [first, second] = plan.fates?.[`${link}#${counts.get(link)}`] ?? [usual]
    const message = `${src}'s ${formatValue(body)} to ${dest}`
    if (first === undefined) return { at, text: `${message} is lost.` }
    if (second !== undefined)
      return { at: at + second, text: `${message}, sent at ${formatTime(at)}, arrives a second time.` }
    // Microseconds only put in order what arrives at one moment.
    return first < usual + 1
      ? []
      : { at: at + first, text: `${message}, sent at ${formatTime(at)}, arrives late.` }
  })
}
