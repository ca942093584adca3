import {
  findPartitions,
  formatTime,
  formatValue,
  lastHealTime,
  type Mistake,
  type PartitionInterval,
  type Run,
  type SetWorkload,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isForward } from '#trace'
import { type Carriers, carriersOf } from '../checks/carriers.ts'

export const pushOnlyToOneSide: Mistake = {
  slug: 'push-only-to-one-side',
  title: 'Only one side is brought up to date',
  cause:
    'Of two neighbours only one sends again what the other missed. Both sides took writes, so what the other one knows never comes back over that link.',
  fix: 'Let both ends of every link do the same: each sends what its neighbour lacks. Or, when you are told what a neighbour has, send back what was not in it.',
  supersedes: ['gives-up-retrying', 'fire-and-forget'],
  /**
   * After the heal one node told another again what it had missed; the other, which had something for the first, now
   * sends no value at all, and never in the run sent it one for a second time. So it is over every link that was cut both
   * ways: values are repeated one way at most. Where some link repairs both ends, the roles are the same and the fault
   * is another: tries that end, or a digest that misleads.
   */
  evidence(run) {
    const cuts = findPartitions(run)
    const healedAt = lastHealTime(cuts)
    if (healedAt === undefined || run.trace.end.kind !== 'finished') return undefined
    const links = linksOf(carriersOf(run, workload), cuts)
    const repeats = (link: string) => links.get(link)?.some(({ messages }) => messages.length > 1) === true
    if ([...links.keys()].some((link) => repeats(link) && repeats(reversed(link)))) return undefined
    const sentAfter = ({ messages }: Carriers) => messages.some(({ event }) => event.at >= healedAt)
    for (const [link, told] of links) {
      const back = links.get(reversed(link)) ?? []
      // If nothing ever goes back, cut or not, it isn't the repair that is one-sided.
      if (back.length === 0 || back.some(sentAfter)) continue
      const push = told.find(
        ({ messages }) => messages.filter(isForward).length > 1 && crossed(messages, healedAt) !== undefined,
      )
      const at = crossed(push?.messages ?? [], healedAt)
      if (push === undefined || at === undefined) continue
      const { src, dest, value } = push
      for (const [key, { value: other, holders, learned }] of run.index.replicaState) {
        if (!holders.has(dest) || holders.has(src) || (learned.get(dest)?.at ?? at) >= healedAt) continue
        if (!isAcknowledged(run, workload, key)) continue
        return `The last partition healed at ${formatTime(healedAt)}. At ${formatTime(at)} ${src} sent ${dest} again what it had missed, such as ${formatValue(value)}. ${dest} had ${formatValue(other)} by then, which ${src} lacks, and sent no value back; in the whole run it sent ${src} no value twice.`
      }
    }
    return undefined
  },
}

/** What was told over each directed link that was cut in both directions. */
function linksOf(carriers: Carriers[], cuts: PartitionInterval[]): Map<string, Carriers[]> {
  const links = new Map<string, Carriers[]>()
  for (const told of carriers) {
    const link = `${told.src}>${told.dest}`
    if (!cuts.some((cut) => cut.links.has(link) && cut.links.has(reversed(link)))) continue
    links.set(link, [...(links.get(link) ?? []), told])
  }
  return links
}

function reversed(link: string): string {
  return link.split('>').reverse().join('>')
}

/** When the first of these messages that was sent after the heal and arrived was sent. */
function crossed(messages: Carriers['messages'], healedAt: number): number | undefined {
  return messages.find(({ event, deliveries }) => event.at >= healedAt && deliveries.length > 0)?.event.at
}

function isAcknowledged({ index }: Run, { write, field }: SetWorkload, key: string): boolean {
  return index.operations.some(
    ({ request, reply }) =>
      request.type === write && JSON.stringify(request[field]) === key && reply?.body.type === `${write}_ok`,
  )
}
