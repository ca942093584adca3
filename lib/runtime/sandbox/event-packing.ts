import type { NewEvent } from '../../simulator/cluster/recorder.ts'
import type { Body, Value } from '../../simulator/protocol/message.ts'
import type { EventOf, TraceEvent } from '../../simulator/trace/event.ts'
import type { Plan } from '../../simulator/trace/plan.ts'

/**
 * Events on their way from a runner to its parent, as one flat list. Each of the common kinds is its tag, its time in
 * microseconds, its cause, and those of its fields that the parent can't work out. Others travel as they are.
 */
export type PackedEvents = unknown[]

const sendTag = 0
const deliverTag = 1
const timerTag = 2
const learnTag = 3
/** Every node is sent the plan's whole topology, so its copies would grow with the square of the cluster. */
const topologyTag = 4
const noCause = -1

/** Appends an event of a run of this plan. */
export function packEvent(event: NewEvent, { topology }: Plan, packed: PackedEvents): void {
  // Whole numbers are much quicker to write and to read.
  const micros = Math.round(event.at * 1000)
  const cause = event.cause ?? noCause
  switch (event.kind) {
    case 'send': {
      const { src, dest, body } = event
      if (src === 'c0' && topology !== undefined && body.topology === topology)
        packed.push(topologyTag, micros, cause, src, dest, { ...body, topology: null })
      else packed.push(sendTag, micros, cause, src, dest, body)
      break
    }
    case 'deliver':
      packed.push(deliverTag, micros, cause)
      break
    case 'timer':
      if (cause === noCause) packed.push(event)
      else packed.push(timerTag, micros, cause, event.node)
      break
    case 'learn':
      if (cause === noCause || event.record !== undefined) packed.push(event)
      else packed.push(learnTag, micros, cause, event.node, event.value)
      break
    default:
      packed.push(event)
  }
}

/** Restores the events of one run, in the order they were packed. */
export class EventUnpacker {
  readonly events: TraceEvent[] = []
  readonly #plan: Plan
  #messages = 0

  constructor(plan: Plan) {
    this.#plan = plan
  }

  /** Throws if the list isn't one that `packEvent` made. */
  add(packed: PackedEvents): void {
    const { events } = this
    for (let next = 0; next < packed.length; ) {
      const id = events.length
      const tag = packed[next++]
      if (typeof tag === 'object') {
        events.push(Object.assign(tag as NewEvent, { id }))
        continue
      }
      const at = (packed[next++] as number) / 1000
      const cause = packed[next++] as number
      if (tag === deliverTag) {
        const { message, src, dest } = events[cause] as EventOf<'send'>
        events.push({ kind: 'deliver', message, src, dest, cause, at, id })
        continue
      }
      const node = packed[next++] as string
      // Literals, because a spread would cost more than all the rest.
      if (tag === learnTag)
        events.push({ kind: 'learn', value: packed[next++] as Value, node, cause, at, id })
      else if (tag === timerTag) events.push({ kind: 'timer', node, cause, at, id })
      else if (tag === sendTag || tag === topologyTag) {
        const message = this.#messages++
        const dest = packed[next++] as string
        const body = packed[next++] as Body
        if (tag === topologyTag) body.topology = this.#plan.topology
        events.push(
          cause === noCause
            ? { kind: 'send', message, src: node, dest, body, at, id }
            : { kind: 'send', message, src: node, dest, body, at, cause, id },
        )
      } else throw new Error(`No event has the tag ${tag}`)
    }
  }
}
