import { type Body, harnessClientId, type Message } from '../protocol/message.ts'
import type { Plan } from '../trace/plan.ts'

/** Sends the plan's topology and polls. Unlike a workload client, it never waits for a reply. */
export class HarnessClient {
  readonly #plan: Plan
  readonly #send: (message: Message) => void
  #lastMsgId = 0

  constructor(plan: Plan, send: (message: Message) => void) {
    this.#plan = plan
    this.#send = send
  }

  sendTopology(node: string): void {
    const { topology } = this.#plan
    if (topology !== undefined) this.#sendRequest(node, { type: 'topology', topology })
  }

  schedulePolls(scheduleAt: (ms: number, action: () => void) => void, isUp: (node: string) => boolean): void {
    const { polls = [], nodes, until } = this.#plan
    for (const { from, everyMs, rounds } of polls) {
      for (let round = 0; from + everyMs * round < until; round++) {
        scheduleAt(from + everyMs * round, () => {
          for (const node of nodes.filter(isUp))
            for (const body of rounds[round % rounds.length] ?? []) this.#sendRequest(node, body)
        })
      }
    }
  }

  #sendRequest(dest: string, body: Body): void {
    this.#send({ src: harnessClientId, dest, body: { ...body, msg_id: ++this.#lastMsgId } })
  }
}
