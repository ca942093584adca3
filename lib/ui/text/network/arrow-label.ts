import { sum } from '../../../common/collections.ts'
import { formatExactTime } from '../../../common/format.ts'
import type { CountedUnit, LinkFact } from '../../models/network/link-summary.ts'

/** `inline` goes on the arrow, and `overflow` on the line next to it. */
type ArrowLabel = { inline: string; overflow: string }

/** The arrowhead, a piece of the line, and a space on each side of the words. */
const arrowMargin = 5
/** The shortest arrows give up some of their line for this. */
const minInlineWidth = '1 in flight'.length

/** Words the facts for an arrow of `length` columns. An ellipsis stands for the last ones if they don't fit. */
export function fitArrowLabel(
  facts: LinkFact[],
  length: number,
  overflowWidth: number,
  ellipsis: string,
): ArrowLabel {
  const hasDelivery = facts.some(({ kind }) => kind === 'delivered')
  const isStalled = facts.some(({ kind }) => kind === 'unsent')
  const phrases = facts.map((fact) => describeFact(fact, { hasDelivery, isStalled }))
  const long = phrases.map((phrase) => phrase.long)
  const short = phrases.map((phrase) => phrase.short)
  const wordings = [long, [...long.slice(0, 1), ...short.slice(1)], short]
  const arrivals = sum(facts.map((fact) => (fact.kind === 'arrived' ? fact.count : 0)))
  const rest = short.filter((_, index) => facts[index]?.kind !== 'arrived')
  if (arrivals > 0) wordings.push([...rest, `${arrivals} ${hasDelivery ? 'more arrived' : 'arrived'}`])
  for (let count = short.length - 1; count > 0; count--) wordings.push([...short.slice(0, count), ellipsis])
  for (const wording of wordings) {
    for (let split = wording.length; split > 0; split--) {
      const [inline, overflow] = [wording.slice(0, split).join(', '), wording.slice(split).join(', ')]
      if (inline.length <= Math.max(minInlineWidth, length - arrowMargin) && overflow.length <= overflowWidth)
        return { inline, overflow }
    }
  }
  return {
    inline: facts.length > 1 ? ellipsis : '',
    overflow: short.find((text) => text.length <= overflowWidth) ?? '',
  }
}

type Phrase = { long: string; short: string }

function describeFact(
  fact: LinkFact,
  { hasDelivery, isStalled }: { hasDelivery: boolean; isStalled: boolean },
): Phrase {
  switch (fact.kind) {
    case 'invalid':
      if (fact.reason === 'cycle') return { long: 'closes a cycle', short: 'cycle' }
      return { long: 'listed by only one end', short: 'one-sided' }
    case 'unsent':
      return describeUnsent(fact)
    case 'stray':
      return { long: 'not a neighbor', short: 'no edge' }
    case 'oneWayCut':
      return { long: 'cut one way', short: 'cut' }
    case 'delivered':
      if (isStalled) return { long: 'delivered earlier', short: 'had delivered' }
      return { long: fact.isFirst ? 'first delivery' : 'delivered again', short: 'delivered' }
    case 'dropped':
      return { long: `${formatCount(fact)} dropped`, short: `${fact.count} dropped` }
    case 'inFlight':
      return { long: `${formatCount(fact)} in flight`, short: `${fact.count} in flight` }
    case 'arrived':
      if (fact.unit === 'duplicate') return { long: formatCount(fact), short: formatCount(fact) }
      if (fact.unit === 'message')
        return { long: `${formatCount(fact)} arrived`, short: `${fact.count} arrived` }
      if (hasDelivery) return { long: `plus ${formatCount(fact)}`, short: `+${formatCount(fact)}` }
      return { long: `${formatCount(fact)} arrived`, short: formatCount(fact) }
    case 'ignored':
      return { long: 'not stored', short: 'not stored' }
    case 'redundant':
      return { long: `${fact.receiver} already has it`, short: 'redundant' }
  }
}

function describeUnsent({ subject, isRetry, silence }: LinkFact & { kind: 'unsent' }): Phrase {
  const verb = isRetry ? 'not resent' : 'not sent'
  const extent = Number.isFinite(silence.until) ? `until ${formatExactTime(silence.until)}` : 'in this run'
  switch (subject) {
    case 'value':
      return { long: `${isRetry ? 'no more copies' : verb} ${extent}`, short: verb }
    case 'removal':
      return { long: `removal ${verb} ${extent}`, short: isRetry ? verb : 'removal unsent' }
    case 'mention':
      return { long: `not mentioned since ${formatExactTime(silence.at)}`, short: 'no mention' }
    case 'anything':
      return { long: `nothing sent since ${formatExactTime(silence.at)}`, short: 'now silent' }
  }
}

const nouns: Record<CountedUnit, [singular: string, plural: string]> = {
  message: ['message', 'messages'],
  copy: ['copy', 'copies'],
  duplicate: ['duplicate', 'duplicates'],
  ack: ['ack', 'acks'],
  reply: ['reply', 'replies'],
  mention: ['mention', 'mentions'],
}

function formatCount({ count, unit }: { count: number; unit: CountedUnit }): string {
  return `${count} ${nouns[unit][count === 1 ? 0 : 1]}`
}
