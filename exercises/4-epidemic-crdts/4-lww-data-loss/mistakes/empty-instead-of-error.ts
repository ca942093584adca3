import type { Mistake } from '#checks'
import { readingsOf, readingText } from '../checks/version-reads.ts'

export const emptyInsteadOfError: Mistake = {
  slug: 'empty-instead-of-error',
  title: 'A key that nobody wrote is answered as if it were empty',
  cause: 'A read of an unknown key answers no values, and not an error.',
  fix: "if (!store.has(key)) throw node.error(20, 'there is no such key')",
  /** A key that nobody had written was answered with an empty list. */
  evidence(run) {
    const reading = readingsOf(run).find(
      ({ before, operation, shown }) =>
        before.length === 0 && operation.reply?.body.type === 'vv_read_ok' && shown?.length === 0,
    )
    return reading && `${readingText(reading)}. Nobody had written that key.`
  },
}
