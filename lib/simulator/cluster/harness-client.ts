import { type Body, harnessClientId, initMsgId, type Message } from '../protocol/message.ts'
import type { Plan } from '../trace/plan.ts'

/** Sends the plan's topology and polls. Unlike a workload client, it never waits for a reply. */
export class HarnessClient {
  readonly #plan: Plan
  readonly #send: (message: Message) => void
  #lastMsgId = initMsgId

  constructor(plan: Plan, send: (message: Message) => void) {
    this.#plan = plan
    this.#send = send
  }

  sendTopology(node: string): void {
    const { topology } = this.#plan
    if (topology !== undefined) this.#sendRequest(node, { type: 'topology', topology })
  }

  poll(bodies: Body[], isUp: (node: string) => boolean): void {
    for (const node of this.#plan.nodes.filter(isUp)) for (const body of bodies) this.#sendRequest(node, body)
  }

  #sendRequest(dest: string, body: Body): void {
    this.#send({ src: harnessClientId, dest, body: { ...body, msg_id: ++this.#lastMsgId } })
  }
}
