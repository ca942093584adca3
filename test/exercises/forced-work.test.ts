// Traffic that the workload forces isn't the program's fault. Each test pairs it with similar traffic that is.
import { expect, it } from 'vitest'
import { limitsForwardRate } from '../../exercises/1-naive-broadcast/3-random-gossip/grader/checks.ts'
import { describeEndlessRetries } from '../../lib/rules/checks/network/endless-retries.ts'
import { isHeavyTraffic } from '../../lib/rules/checks/network/heavy-traffic.ts'
import { describeReplyLoop } from '../../lib/rules/checks/network/reply-loops.ts'
import type { Node } from '../../lib/simulator/node/api.ts'
import { installBroadcastHandlers } from '../support/programs.ts'
import { broadcast, simulateProgram } from '../support/run.ts'

const createBurst = (length: number) =>
  Array.from({ length }, (_, i) => broadcast(100, 'n1', 9000 + i, `c${i + 1}`))

function sendPings(node: Node, count: number) {
  if (node.id === 'n1') for (let i = 0; i < count; i++) node.send('n2', { type: 'ping' })
}

it("doesn't count a node's messages from before a crash toward 1.3's rate", () => {
  const check = (count: number) =>
    limitsForwardRate(
      simulateProgram((node) => sendPings(node, count), {
        faults: [{ kind: 'crash', node: 'n1', at: 100, restartAt: 600 }],
      }),
    )
  expect(check(18)).toBeUndefined()
  expect(check(19)).toMatchObject({ actual: 19 })
})

it("doesn't take a burst of requests for a loop in one handler", () => {
  const isHeavy = (requests: number, sendsEach: number) =>
    isHeavyTraffic(
      simulateProgram((node) => installBroadcastHandlers(node, () => sendPings(node, sendsEach)), {
        operations: createBurst(requests),
        caps: { messages: 200 },
      }),
    )
  expect(isHeavy(30, 10)).toBe(true)
  expect(isHeavy(1, 300)).toBe(false)
})

it("doesn't take a client's repeats for endless retries", () => {
  const repeats = Array.from({ length: 19 }, (_, i) => broadcast(500 * (i + 1), 'n1', 42))
  const getNote = (usesTimer: boolean) => {
    const main = (node: Node) => {
      const seen = installBroadcastHandlers(node)
      const send = () => void node.rpc('n2', { type: 'value', message: 42 }).catch(() => {})
      node.on('value', ({ message }) => void seen.add(message))
      node.on('broadcast', ({ message }) => {
        seen.add(message)
        if (!usesTimer && message === 42) send()
        return { type: 'broadcast_ok' }
      })
      if (usesTimer && node.id === 'n1') node.every(500, send)
    }
    return describeEndlessRetries(simulateProgram(main, { operations: [...createBurst(1), ...repeats] }))
  }
  expect(getNote(false)).toBeUndefined()
  expect(getNote(true)).toBeDefined()
})

it("doesn't take paging through a backlog for a reply loop", () => {
  const getNote = (backlog: number) => {
    const main = (node: Node) => {
      const seen = installBroadcastHandlers(node)
      node.on('next', ({ page }) =>
        node.send('n2', { type: 'page', page, values: [...seen].slice(page, page + 1) }),
      )
      node.on('page', ({ page, values }) => {
        for (const value of values) seen.add(value)
        if (page < 60) node.send('n1', { type: 'next', page: page + 1 })
      })
      if (node.id === 'n2') node.after(200, () => node.send('n1', { type: 'next', page: 0 }))
    }
    const run = simulateProgram(main, { operations: createBurst(backlog) })
    // Only a stdin/stdout node can really reply to a reply.
    for (const sent of run.messages().slice(1)) sent.isReply = true
    return describeReplyLoop(run)
  }
  expect(getNote(60)).toBeUndefined()
  expect(getNote(1)).toBeDefined()
})
