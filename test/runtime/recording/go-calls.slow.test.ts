import path from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { runBundle } from '../../../lib/rules/grader/run-plans.ts'
import { hasGoToolchain } from '../../../lib/runtime/build/go-command.ts'
import type { Bundle } from '../../../lib/runtime/program/bundle.ts'
import type { RecordedCall } from '../../../lib/runtime/program/code-recording.ts'
import { createTempDir } from '../../cli/workbench.ts'
import { addGoModule, findCommentedLine } from '../../support/go-module.ts'
import { readProgram } from '../../support/program-files.ts'
import { createPlan, request } from '../../support/run.ts'
import { bundleOrThrow, setUpHarness } from '../sandbox/harness.ts'
import { recordGo } from './record-go.ts'

const { sandbox } = await setUpHarness()
const source = readProgram('go/waits.go')
const findLines = (...comments: string[]) => comments.map((comment) => findCommentedLine(source, comment))

describe.skipIf(!(await hasGoToolchain()))('a recording of Go', { timeout: 600_000 }, () => {
  let bundle: Bundle
  beforeAll(async () => {
    bundle = await bundleOrThrow(path.join(createTempDir(addGoModule({ 'main.go': source })), 'main.go'))
  }, 600_000)

  /** Sends n1 a request at 5 ms. `marks` has the marked lines of each of n1's calls from then on, if it ran any. */
  async function record(type: string) {
    const recorded = await recordGo(sandbox, bundle, { operations: [request(5, 'n1', type)] })
    const listLines = (call: RecordedCall) => recorded.listMarked(call).map(({ line }) => line)
    const own = recorded.recording.calls.filter(
      (call) => call.node === 'n1' && call.at >= 5 && call.lines.length > 0,
    )
    return { ...recorded, own, marks: own.map((call) => listLines(call).sort((a, b) => a - b)) }
  }

  it("doesn't mark the lines after a call that blocked", async () => {
    expect((await record('block')).marks).toEqual([findLines('blocks', 'calls blocker', 'names blocker')])
  })

  it("doesn't mark the lines after a panic", async () => {
    expect((await record('panic')).marks).toEqual([findLines('declares', 'panics')])
  })

  it('marks the line after SyncRPC only when the reply arrives', async () => {
    expect((await record('rpc')).marks).toEqual([findLines('waits'), findLines('resumes')])
  })

  it.each([
    ['answered', 25],
    ['timeout', 105],
  ])('has the function that resumes with no statement after its wait: %s', async (type, at) => {
    const { own, marks, calls } = await record(type)
    const resumed = own.at(-1) as RecordedCall
    expect(resumed.at).toBeCloseTo(at, -1)
    expect(marks.at(-1)).toEqual(findLines('ask ends'))
    const functions = calls.source.listFunctions(resumed)
    expect(functions.map((lines) => lines[0]?.code)).toEqual(['func ask(kind string) {'])
  })

  it('has the line of a request, and of each reply', async () => {
    const { recording } = await record('rpc')
    const sends = recording.calls.filter(({ at }) => at >= 5).flatMap((call) => call.sends)
    expect(sends.map(({ line }) => line?.line)).toEqual(findLines('waits', 'replies', 'resumes'))
  })

  it('has the line of each send from concurrent goroutines', async () => {
    const { own, trace } = await record('both')
    const sends = own.flatMap((call) => call.sends)
    expect(sends).toHaveLength(4)
    for (const { eventId, line } of sends) {
      const event = trace.events[eventId]
      expect([line?.line]).toEqual(findLines(`sends ${event?.kind === 'send' && event.body.from}`))
    }
  })

  it("leaves out the library's files", async () => {
    expect(Object.keys((await record('rpc')).recording.sources)).toEqual([bundle.file])
  })

  it('repeats the choices of a select with several ready cases', async () => {
    const operations = [5, 6, 30].map((at) => request(at, 'n1', 'select', `c${at}`))
    const plans = Array.from({ length: 30 }, (_, seed) => {
      const { observe: _reads, ...plan } = createPlan({ seed, operations, until: 50 })
      return plan
    })
    const traces = await runBundle(sandbox, bundle, plans)
    for (const { plan, events } of traces) {
      const rerun = await sandbox.record(bundle, plan)
      expect(rerun.probedCalls.flatMap(({ sends }) => sends)).toHaveLength(27)
      expect(rerun.events).toEqual(events)
    }
    const picks = traces.map(({ events }) =>
      events.flatMap((event) => (event.kind === 'send' && event.body.picks) || []).join(),
    )
    expect(new Set(picks).size).toBe(plans.length)
  })
})
