import { formatTime, formatValue, type Mistake } from '#checks'
import { type Read, readsIn } from '../checks/reads-alone.ts'

export const nullIsMissing: Mistake = {
  slug: 'null-is-missing',
  title: 'null, false, 0 or "" is taken for nothing',
  cause:
    'Whether a key is held is asked of its value, with if (value), value == null or value ?? …, or a written null deletes. But null and false and 0 and "" are values as any other.',
  fix: 'Ask the store and not the value: held.has(key), or whether held.get(key) is undefined where it gives the whole entry.',
  /** Only what is false to JavaScript, or null, was answered as missing, and all else rightly. */
  evidence(run) {
    const reads = readsIn(run).filter(({ held }) => held !== undefined)
    const wrong = reads.filter(({ isRight }) => !isRight)
    const isMissing = ({ operation, held }: Read) => operation.reply?.body.code === 20 && !held?.value
    const [first] = wrong
    if (first === undefined || wrong.length === reads.length || !wrong.every(isMissing)) return undefined
    const { operation, key, held } = first
    return `At ${formatTime(operation.invokedAt)} ${operation.node} held ${formatValue(key)} = ${formatValue(held?.value)}, and answered error 20, as if nothing were there. Other values it showed.`
  },
}
