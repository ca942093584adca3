import { expect, it } from 'vitest'
import { RealTimeRunner } from '../../../../lib/extras/maelstrom/processes/real-time-runner.ts'
import type { TimedTrace } from '../../../../lib/simulator/trace/trace.ts'
import { indexTrace } from '../../../../lib/simulator/trace/trace-index.ts'
import { createPlan, request } from '../../../support/run.ts'
import { realTime } from '../real-time.ts'

/** n1 sends n2 100 messages, and replies with the number of reads that n2 handled among them. A read takes 15 ms. */
const source = `let reads = 0
  require('readline').createInterface(process.stdin).on('line', (line) => {
    const { src, dest, body } = JSON.parse(line)
    const send = (to, body) => JSON.stringify({ src: dest, dest: to, body })
    if (body.type === 'read') reads++, Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 15)
    if (body.type === 'burst') console.log(Array.from({ length: 100 }, (_, n) => send('n2', { type: 'gossip', n })).join('\\n'))
    if (body.n === 0) reads = 0
    if (body.n === 99) console.log(send(src, { type: 'done', reads }))
    if (body.type === 'done') console.log(send('c1', { type: 'burst_ok', in_reply_to: 1, reads: body.reads }))
    if (src === 'c0') console.log(send(src, { type: body.type + '_ok', in_reply_to: body.msg_id, messages: [] }))
  })`

it("doesn't hold up a burst of messages to read a slow node after each", async () => {
  const runner = new RealTimeRunner({ program: process.execPath, args: ['-e', source], cwd: '.' }, realTime)
  const operations = [{ ...request(0, 'n1', 'burst'), timeoutMs: 60_000 }]
  const plan = createPlan({ contract: { burst: {} }, operations, until: 1, awaitsReplies: true })
  const [{ trace }] = (await runner.run([plan], { isGraded: true })) as [TimedTrace]
  expect(indexTrace(trace).operations[0]?.reply?.body.reads).toBeLessThan(10)
})
