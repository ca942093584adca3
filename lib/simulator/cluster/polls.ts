import type { Body } from '../protocol/message.ts'
import type { Plan } from '../trace/plan.ts'

export function schedulePolls(
  { polls, nodes, until }: Plan,
  scheduleAt: (ms: number, action: () => void) => void,
  sendRequest: (node: string, body: Body) => void,
): void {
  for (const { from, everyMs, rounds } of polls ?? []) {
    for (let round = 0; from + everyMs * round < until; round++) {
      scheduleAt(from + everyMs * round, () => {
        for (const node of nodes)
          for (const body of rounds[round % rounds.length] ?? []) sendRequest(node, body)
      })
    }
  }
}
