import { describe, expect, it } from 'vitest'
import { grade, gradeRuns } from '../../lib/grading/grade/grade.ts'
import { planRuns } from '../../lib/rules/grader/planned-runs.ts'
import { setUpHarness } from '../runtime/sandbox/harness.ts'
import { readProgram } from '../support/program-files.ts'

const harness = await setUpHarness()

type Edit = [from: string, to: string]

/** `name` starts with the task number. */
function loadProgram(name: string, edits: Edit[] = [], task = name.slice(0, 3)) {
  let source = readProgram(name)
  for (const [from, to] of edits) {
    expect(source).toContain(from)
    source = source.replace(from, to)
  }
  return harness.createGradeOptions(task, source)
}

async function expectVerdict(
  verdict: string,
  name: string,
  scenario: string,
  edits: Edit[] = [],
  task?: string,
) {
  const options = await loadProgram(name, edits, task)
  // A bug must fail on every seed. Its fix is only a control.
  const seeds = verdict === 'passed' ? [1] : [1, 2, 3]
  for (const seed of seeds) {
    const runs = planRuns(
      { ...options.grader, scenarios: options.grader.scenarios.filter(({ name }) => name === scenario) },
      seed,
    )
    expect(runs).not.toEqual([])
    expect((await gradeRuns(options, runs)).report.verdict, `seed ${seed}`).toBe(verdict)
  }
}

const useContentRevision: Edit = ['latest.revision', 'content.revision']
const ignoreOlderSnapshots: Edit = [
  'snapshots.set(src,',
  'if (snapshot.version > (snapshots.get(src)?.version ?? -1)) snapshots.set(src,',
]

describe.each([
  ['4.1-revision-read-after-the-content', 'mid-exchange', useContentRevision],
  ['4.4-revision-read-after-the-content', 'mid-exchange', useContentRevision],
  ['4.2-late-snapshot-replaces-newer', 'overtaken', ignoreOlderSnapshots],
  ['4.3-late-snapshot-replaces-newer', 'overtaken', ignoreOlderSnapshots],
])('%s in %s', (name, scenario, fix) => {
  it.each([100, 300, 500])('fails with rounds of %i ms, and passes once fixed', async (intervalMs) => {
    const interval: Edit = ['every(300', `every(${intervalMs}`]
    await expectVerdict('violated', name, scenario, [interval])
    await expectVerdict('passed', name, scenario, [interval, fix])
  })
})

describe('a last write whose message is lost', () => {
  const every = (intervalMs: number): Edit => ['every(200', `every(${intervalMs}`]

  it.each([50, 3000])('must be sent again, with rounds of %i ms', async (intervalMs) => {
    const name = '4.3-pings-then-sends-once'
    await expectVerdict('violated', name, 'lost-message', [every(intervalMs)])
    await expectVerdict('passed', name, 'lost-message', [every(intervalMs), ['node.send', 'await node.rpc']])
  })

  it.each([
    ['4.3', 50],
    ['5.6', 500],
  ])("isn't confirmed by an earlier ack in %s, with rounds of %i ms", async (task, intervalMs) => {
    const name = '4.3-ack-confirms-last-send'
    const fix: Edit = ['sent.get(src) ?? 0', 'ack.count']
    await expectVerdict('violated', name, 'late-ack', [every(intervalMs)], task)
    await expectVerdict('passed', name, 'late-ack', [every(intervalMs), fix], task)
  })

  it('gets another 5 s in 5.5', async () => {
    await expectVerdict('passed', '5.5-last-total-wins', 'lost-message', [every(4900)])
  })
})

describe("a write during the exchange that follows another node's write", () => {
  const name = '1.3-size-after-await'
  const fix: Edit = ['set(t, seen.size)', 'set(t, values.length + reply.values.length)']
  const toGSet: Edit[] = [
    ['neighbors = []', 'neighbors = node.peers'],
    ["'broadcast', ({ message })", "'add', ({ element: message })"],
    ['broadcast_ok', 'add_ok'],
    ['messages:', 'elements:'],
  ]

  it.each([
    ['1.3', 125, []],
    ['1.3', 173, []],
    ['1.5', 1000, []],
    ['3.4', 310, []],
    ['4.1', 450, toGSet],
  ])('must spread in %s, with rounds of %i ms', async (task, intervalMs, port) => {
    const edits: Edit[] = [...port, ['every(125', `every(${intervalMs}`]]
    await expectVerdict('violated', name, 'mid-exchange', edits, task)
    await expectVerdict('passed', name, 'mid-exchange', [...edits, fix], task)
  })

  it('shrinks to two writes at fixed times', async () => {
    const options = await loadProgram(name)
    const scenarios = options.grader.scenarios.filter(({ name }) => name === 'mid-exchange')
    const { featuredRun } = await grade({ ...options, grader: { ...options.grader, scenarios } })
    const requests = featuredRun?.plan.operations.map(({ node, early }) => ({ node, early }))
    expect(requests).toEqual([{ node: 'n2' }, { node: 'n1' }])
  })
})

it.each([
  ['overtaken', 50],
  ['overtaken', 200],
  ['overtaken', 450],
  ['slow-network', 4500],
  ['late-messages', 3000],
])('5.5 rejects a late total that wins in %s, with rounds of %i ms', async (scenario, intervalMs) => {
  const interval: Edit = ['every(200', `every(${intervalMs}`]
  // These scenarios have only increments, so the larger total is the newer one.
  const keepNewer: Edit = ['set(src, total)', 'set(src, Math.max(total, totals.get(src) ?? 0))']
  await expectVerdict('violated', '5.5-last-total-wins', scenario, [interval])
  await expectVerdict('passed', '5.5-last-total-wins', scenario, [interval, keepNewer])
})

it.each(['mid-exchange', 'overtaken'])('%s accepts an RPC timeout of 50 ms', async (scenario) => {
  const timeout: Edit = ["{ type: 'pull' }", "{ type: 'pull' }, { timeoutMs: 50 }"]
  await expectVerdict('passed', '4.3-late-snapshot-replaces-newer', scenario, [timeout, ignoreOlderSnapshots])
})

it('shows the message that overtook the late one', async () => {
  const options = await loadProgram('4.2-late-snapshot-replaces-newer')
  const scenarios = options.grader.scenarios.filter(({ name }) => name === 'overtaken')
  const { report } = await grade({ ...options, grader: { ...options.grader, scenarios } })
  const steps = report.checks.flatMap(({ steps = [] }) => steps.map(({ text }) => text))
  expect(steps).toContain(`n2 received n1's "sync" before an older one.`)
})

it("fails a program that compares two nodes' monotonic clocks", async () => {
  await expectVerdict('violated', '1.5-cursor-from-own-uptime', 'partitioned-line')
})
