import type { NewEvent } from '../../simulator/cluster/recorder.ts'
import { type Body, harnessClientId, type Value } from '../../simulator/protocol/message.ts'
import type { EventOf, TraceEvent } from '../../simulator/trace/event.ts'
import { type BodyContent, createLazyBody } from '../../simulator/trace/lazy-body.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { BodyBlock } from './body-blocks.ts'
import { readBodyBlock } from './read-body-block.ts'

/**
 * A flat encoding of events for IPC. Common kinds become a tag, the time in microseconds, the cause, and the fields
 * that the parent can't derive. Other events stay objects.
 */
export type PackedEvents = unknown[]

const sendTag = 0
const deliverTag = 1
const timerTag = 2
const learnTag = 3
/** Omits the topology, which every node receives and which would take quadratic space. */
const topologyTag = 4
/** A send whose body is a header and the number of its content; see body-blocks.ts. */
const lazySendTag = 5
const noCause = -1

/** `content` is set for a send whose body travels in a block. */
export function packEvent(event: NewEvent, { topology }: Plan, packed: PackedEvents, content?: number): void {
  // Integers serialize and parse much faster than floats.
  const micros = Math.round(event.at * 1000)
  const cause = event.cause ?? noCause
  switch (event.kind) {
    case 'send': {
      const { src, dest, body } = event
      if (content !== undefined) {
        const { type, msg_id, in_reply_to } = body
        packed.push(lazySendTag, micros, cause, src, dest, { type, msg_id, in_reply_to }, content)
      } else if (src === harnessClientId && topology !== undefined && body.topology === topology)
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
  readonly events: TraceEvent[]
  readonly #plan: Plan
  readonly #contents: BodyContent[] = []
  #nextMessageId: number

  /** `earlier` contains the events so far of a run that is being extended. */
  constructor(plan: Plan, earlier: readonly TraceEvent[] = []) {
    this.events = earlier.slice()
    this.#nextMessageId = (earlier.findLast((event) => event.kind === 'send')?.message ?? -1) + 1
    this.#plan = plan
  }

  /** Throws on malformed input. */
  add(packed: PackedEvents, blocks: BodyBlock[] = []): void {
    for (const block of blocks) this.#contents.push(...readBodyBlock(block))
    const { events } = this
    for (let next = 0; next < packed.length;) {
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
      // Hot path: object spread would dominate the cost.
      if (tag === learnTag)
        events.push({ kind: 'learn', value: packed[next++] as Value, node, cause, at, id })
      else if (tag === timerTag) events.push({ kind: 'timer', node, cause, at, id })
      else if (tag === sendTag || tag === topologyTag || tag === lazySendTag) {
        const message = this.#nextMessageId++
        const dest = packed[next++] as string
        let body = packed[next++] as Body
        if (tag === topologyTag) body.topology = this.#plan.topology
        else if (tag === lazySendTag) body = createLazyBody(body, this.#getContent(packed[next++] as number))
        events.push(
          cause === noCause
            ? { kind: 'send', message, src: node, dest, body, at, id }
            : { kind: 'send', message, src: node, dest, body, at, cause, id },
        )
      } else throw new Error(`Unknown event tag ${tag}`)
    }
  }

  #getContent(id: number): BodyContent {
    const content = this.#contents[id]
    if (content === undefined) throw new Error(`Unknown content ${id}`)
    return content
  }
}
