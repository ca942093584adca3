import { findValuesInBody, getWrittenValues, type Run, type SetWorkload } from '#checks'
import type { SentMessage, Value } from '#trace'

/** The messages that carried one value over one directed link, in order, replies included. */
export type ValueSends = { src: string; dest: string; value: Value; messages: SentMessage[] }

export function groupValueSends(run: Run, workload: SetWorkload): ValueSends[] {
  const values = getWrittenValues(run, workload)
  const links = new Map<string, Map<Value, ValueSends>>()
  for (const sent of run.index.serverMessages) {
    const { src, dest, body } = sent.event
    const link = `${src}>${dest}`
    for (const value of findValuesInBody(body, values)) {
      const byValue = links.get(link) ?? new Map<Value, ValueSends>()
      links.set(link, byValue)
      const group = byValue.get(value)
      if (group === undefined) byValue.set(value, { src, dest, value, messages: [sent] })
      else group.messages.push(sent)
    }
  }
  return [...links.values()].flatMap((byValue) => [...byValue.values()])
}
