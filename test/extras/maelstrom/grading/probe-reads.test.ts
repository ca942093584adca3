import { expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../../lib/course/track/root.ts'
import type { Task } from '../../../../lib/course/track/task.ts'
import { planRealTimeRuns } from '../../../../lib/extras/maelstrom/grading/grade-in-real-time.ts'
import { findReadSideEffect, planReadProbe } from '../../../../lib/extras/maelstrom/grading/probe-reads.ts'
import { loadGrader } from '../../../../lib/rules/grader/load-grader.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../../lib/simulator/trace/trace.ts'
import { setUpHarness } from '../../../runtime/sandbox/harness.ts'

const harness = await setUpHarness()
const root = findPackageRoot()
const grader = await loadGrader(
  root,
  allTasks(loadTrack(root)).find(({ number }) => number === '1.5') as Task,
)

/** Simulates the probe without the observer, which would catch the side effect itself. */
async function probe(handlers: string) {
  const { observe: _, ...plan } = planReadProbe(grader, planRealTimeRuns(grader, 1)[0]?.plan as Plan) as Plan
  const source = `const messages = []
    require('readline').createInterface(process.stdin).on('line', (line) => {
      const { src, dest, body } = JSON.parse(line)
      const send = (to, body) => console.log(JSON.stringify({ src: dest, dest: to, body }))
      const gossip = () => messages.forEach((value) => send(dest === 'n1' ? 'n2' : 'n1', { type: 'gossip', value }))
      if (body.type === 'broadcast') messages.push(body.message)
      send(src, { type: body.type + '_ok', in_reply_to: body.msg_id, ...(body.type === 'read' && { messages }) })
      const handlers = { ${handlers} }
      handlers[body.type]?.()
    })`
  const [trace] = (await harness.run(source, { ...plan, startSpreadMs: 0 })) as [Trace]
  expect(trace.end.kind).toBe('finished')
  return findReadSideEffect(grader, trace)?.events.find(({ kind }) => kind === 'unreadable')
}

it('finds a node that gossips whenever it is read', async () => {
  expect(await probe('read: gossip')).toMatchObject({ reason: 'side-effect' })
})

it.each([
  ['a fast timer', 'setInterval(gossip, 5)'],
  ['one burst of retries', 'for (let ms = 400; ms < 800; ms += 5) setTimeout(gossip, ms)'],
])("doesn't blame reads for %s", async (_, code) => {
  expect(await probe(`broadcast() { ${code} }`)).toBeUndefined()
})
