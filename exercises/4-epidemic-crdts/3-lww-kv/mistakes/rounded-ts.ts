import { formatTime, formatValue, type Mistake } from '#checks'
import { Entries } from '../checks/entries.ts'

export const roundedTs: Mistake = {
  slug: 'rounded-ts',
  title: 'The ts in an answer is rounded',
  cause:
    'A ts is rounded to milliseconds or seconds before it is answered. Then it is not that of the entry any more: two entries of which one wins seem to be tied, or to win the other way round.',
  fix: 'Answer the very number that is held. A ts has as many digits as it needs to tell two writes apart.',
  supersedes: ['lost-epsilon', 'wall-clock-only', 'ignores-seen'],
  /** A value that came with a finer ts is shown with a rounded one, and no value with any other ts than its own. */
  evidence(run) {
    const { misdated } = new Entries(run)
    const [first] = misdated
    if (first === undefined || !misdated.every(({ shown, brought }) => isRounded(shown, brought.entry.ts)))
      return undefined
    const { brought, shown, at } = first
    const { key, entry } = brought
    return `${formatValue(key)} = ${formatValue(entry.value)} came with ts ${entry.ts}. At ${formatTime(at)} it was shown with ts ${shown}.`
  },
}

/** Whole seconds, or whole milliseconds, are what a ts is rounded to. */
const steps = [1, 1000]

function isRounded(ts: number, exact: number): boolean {
  return steps.some((step) => {
    const near = [Math.floor(exact * step), Math.ceil(exact * step)]
    return near.some((whole) => whole / step === ts)
  })
}
