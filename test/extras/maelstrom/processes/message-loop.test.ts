import { it } from 'vitest'
import { diagnoseStorm } from '../../../../lib/extras/maelstrom/processes/message-loop.ts'
import type { SpawnProbe } from '../../../../lib/extras/maelstrom/processes/probed-node.ts'
import { isStorm } from '../../../../lib/rules/checks/network/storms.ts'
import { Run } from '../../../../lib/rules/checks/run.ts'
import { type Body, isClient, type Message } from '../../../../lib/simulator/protocol/message.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'

const gossip = { type: 'gossip', value: 7 }
const next: Record<string, string> = { n1: 'n2', n2: 'n3', n3: 'n1' }

/** One message circles a ring. In real time, a storm and fast gossip both leave such a trace. */
const { trace } = simulateProgram(
  (node) => {
    const forward = () => void node.send(next[node.id] as string, gossip)
    node.on('broadcast', forward)
    node.on('gossip', forward)
  },
  { nodes: Object.keys(next), operations: [broadcast(0, 'n1', 7)], until: 1000 },
)

type Handler = (node: { id: string; copies: number; forward(): void }) => NodeJS.Timeout | undefined

const fakeProcess =
  (onGossip: Handler, initiator?: string): SpawnProbe =>
  ({ onStdoutLine }) => {
    const timers: ReturnType<Handler>[] = []
    let copies = 0
    return {
      write(line) {
        const { src, dest: id, body }: Message = JSON.parse(line)
        const send = (dest: unknown, body: Body) => onStdoutLine(JSON.stringify({ src: id, dest, body }))
        if (isClient(src)) send(src, { type: `${body.type}_ok` })
        else timers.push(onGossip({ id, copies: ++copies, forward: () => send(next[id], gossip) }))
        if (body.type === 'init' && id === initiator) send(next[id], gossip)
      },
      kill: async () => timers.forEach(clearTimeout),
    }
  }

it.concurrent.for<[string, Handler]>([
  ['at once', ({ forward }) => void forward()],
  ['slowly', ({ forward, copies, id }) => setTimeout(forward, id === 'n2' ? 55 * copies : 0)],
])('finds the loop if nodes forward duplicates %s', async ([, handler], { expect }) => {
  const diagnosed = await diagnoseStorm(trace, fakeProcess(handler))
  expect(diagnosed.messageLoop?.map(({ src }) => src)).toEqual(['n1', 'n2', 'n3'])
  expect(diagnosed.end).toMatchObject({ kind: 'capped', cap: 'repeats' })
  expect(isStorm(new Run(diagnosed))).toBe(true)
})

it.concurrent.for<[string, Handler]>([
  [
    'nodes gossip every 10 ms',
    ({ forward, copies }) => (copies === 1 ? setInterval(forward, 10) : undefined),
  ],
  ['nodes forward only ten copies', ({ forward, copies }) => void (copies <= 10 && forward())],
  [
    'one node on the ring deduplicates',
    ({ forward, copies, id }) => void ((id !== 'n1' || copies === 1) && forward()),
  ],
])('finds no storm if %s', async ([, handler], { expect }) => {
  const diagnosed = await diagnoseStorm(trace, fakeProcess(handler))
  expect(diagnosed.end.kind).toBe('finished')
  expect(isStorm(new Run(diagnosed))).toBe(false)
})

it.concurrent('finds no storm in a heartbeat that a node starts by itself', async ({ expect }) => {
  const diagnosed = await diagnoseStorm(
    trace,
    fakeProcess(({ forward }) => setTimeout(forward, 10), 'n2'),
  )
  expect(diagnosed).toMatchObject({ end: { kind: 'finished' }, messageLoop: [] })
})
