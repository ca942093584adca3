import { formatTime, formatType, type Mistake } from '#checks'
import { broughtTo } from '../checks/brought-values.ts'

export const losesFalsyValues: Mistake = {
  slug: 'loses-falsy-values',
  title: '0 and "" are taken for nothing',
  cause:
    'Whether there is a value is asked with if (value), value || … or filter(Boolean). To JavaScript 0 and "" are as false as null is, so they are left out.',
  fix: 'Ask what you mean: whether the list is null, whether seen.has(value).',
  /** Of all that clients brought in one kind of request the nodes lost 0 and "", and nothing else. */
  evidence(run) {
    const brought = broughtTo(run)
    const lost = brought.filter(({ kept }) => !kept)
    const zero = lost.find(({ value }) => value === 0)
    const empty = lost.find(({ value }) => value === '')
    if (zero === undefined || empty === undefined || zero.request !== empty.request) return undefined
    if (lost.some(({ value }) => value !== 0 && value !== '')) return undefined
    if (!brought.some(({ kept, request }) => kept && request === zero.request)) return undefined
    const second =
      zero.node === empty.node && zero.at === empty.at
        ? 'and ""'
        : `(and ${empty.node} "" at ${formatTime(empty.at)})`
    return `At ${formatTime(zero.at)} ${zero.node} got 0 ${second} with ${formatType(zero.request)}. Neither was ever known there afterwards; all else that came so was kept.`
  },
}
