import { findValuesInBody, getWrittenValues, type Run, type SetWorkload } from '#checks'
import type { SentMessage, Value } from '#trace'

/** All that carried one value over one directed link, answers included, in order. */
export type Carriers = { src: string; dest: string; value: Value; messages: SentMessage[] }

export function carriersOf(run: Run, workload: SetWorkload): Carriers[] {
  const values = getWrittenValues(run, workload)
  const links = new Map<string, Map<Value, Carriers>>()
  for (const sent of run.index.serverMessages) {
    const { src, dest, body } = sent.event
    const link = `${src}>${dest}`
    for (const value of findValuesInBody(body, values)) {
      const onLink = links.get(link) ?? new Map<Value, Carriers>()
      links.set(link, onLink)
      const before = onLink.get(value)
      if (before === undefined) onLink.set(value, { src, dest, value, messages: [sent] })
      else before.messages.push(sent)
    }
  }
  return [...links.values()].flatMap((onLink) => [...onLink.values()])
}
