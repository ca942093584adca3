import { formatTime, formatType, type Mistake } from '#checks'
import { isClient } from '#trace'
import { keyText } from '../checks/version-words.ts'

export const keysAsFields: Mistake = {
  slug: 'keys-as-fields',
  title: 'Keys are kept as fields of an object',
  explainsCrashes: true,
  cause:
    'The store is a plain object, and those seem to have "constructor", "toString" and "__proto__" from the start.',
  fix: 'Keep the store in a Map, and send it as a list of pairs: [...store].',
  /** The program threw, or answered wrongly, when asked for a key that every plain object seems to have. */
  evidence(run) {
    const { trace, index } = run
    const last = trace.events.findLast((event) => event.kind === 'deliver' && isClient(event.src))
    if (trace.end.kind !== 'threw' || last?.kind !== 'deliver' || last.at !== trace.end.at) return undefined
    const body = index.sent[last.message]?.event.body
    const key = body?.key
    if (typeof key !== 'string' || !(key in {})) return undefined
    return `At ${formatTime(last.at)} ${last.dest} got ${formatType(body?.type)} for the key ${keyText(key)}, and the program threw: ${trace.end.error}`
  },
}
