import { createRng } from '../../lib/simulator/random.ts'
import type { Plan } from '../../lib/simulator/trace/plan.ts'

type Fields = { type: string }
type Handler = (body: Fields) => Fields | undefined

/**
 * The least that it can cost to run a plan: the program's own work, and one JSON round trip for each message. There is no
 * trace, observer, fault or check. It supports only `on`, `every` and `send`, with 100 ms of latency.
 */
export function runBare(main: (node: object) => void, { nodes, operations, until }: Plan): void {
  const due = Array.from({ length: until }, (): (() => void)[] => [])
  const handlers = new Map<string, Handler>()
  let now = 0
  const post = (at: number, dest: string, body: Fields) => {
    const [{ type }, json] = [body, JSON.stringify(body)]
    due[at]?.push(() => {
      const reply = handlers.get(`${dest} ${type}`)?.(JSON.parse(json))
      if (reply) JSON.parse(JSON.stringify(reply))
    })
  }
  const repeat = (ms: number, task: () => void) =>
    due[now + ms]?.push(() => {
      task()
      repeat(ms, task)
    })
  Math.random = createRng(1, 'floor')
  for (const id of nodes)
    main({
      id,
      peers: nodes.filter((other) => other !== id),
      on: (type: string, handler: Handler) => handlers.set(`${id} ${type}`, handler),
      every: repeat,
      send: (dest: string, body: Fields) => post(now + 100, dest, body),
    })
  for (const { at, node, body } of operations) post(Math.floor(at), node, body)
  for (; now < until; now++) for (const action of due[now]?.splice(0) ?? []) action()
}
