import { copyFileSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { resolveTask } from '../../lib/course/track/resolve-task.ts'
import { solutionFile } from '../../lib/course/track/solutions.ts'
import { evaluateRun } from '../../lib/grading/evaluate/evaluate.ts'
import { grade, gradeRuns } from '../../lib/grading/grade/grade.ts'
import { failedChecks, type Report } from '../../lib/report/report.ts'
import { reportSchema } from '../../lib/report/report-schema.ts'
import { Run } from '../../lib/rules/checks/run.ts'
import { findCauseStep } from '../../lib/rules/checks/steps.ts'
import { planRuns } from '../../lib/rules/grader/planned-runs.ts'
import { runBundle } from '../../lib/rules/grader/run-plans.ts'
import { hasGoToolchain } from '../../lib/runtime/build/go-command.ts'
import type { Trace } from '../../lib/simulator/trace/trace.ts'
import { listEventLines } from '../analysis/explain/shown-lines.ts'
import { setUpHarness } from '../runtime/sandbox/harness.ts'
import { findCommentedLine } from '../support/go-module.ts'
import { gradeUntilFailure } from '../support/grade-until-failure.ts'
import { toLockstepGrading } from '../support/lockstep.ts'
import { locateProgram, readProgram } from '../support/program-files.ts'
import { buildScenarioPlan } from '../support/task-grading.ts'
import { gradeAsJson } from './in-process.ts'
import { createDirWithWorkspace, createTempDir } from './workbench.ts'

// Programs that were written from public bug reports or in blind trials, and that an earlier grader judged or explained wrongly.

/** `name` starts with the task number. */
async function gradeProgram(name: string, seed = 1, cwd = createTempDir()) {
  copyFileSync(locateProgram(name), join(cwd, 'program.ts'))
  const { report } = await gradeAsJson([name.slice(0, 3), '--file', 'program.ts', '--seed', String(seed)], {
    cwd,
  })
  return { report, failure: report.checks.find(({ status, required }) => required && status === 'failed') }
}

const listShownLines = ({ explanation }: Report) => explanation?.events.flatMap(listEventLines) ?? []

const harness = await setUpHarness()

async function findVerdict(name: string, scenario?: string) {
  const options = await harness.createGradeOptions(name.slice(0, 3), readProgram(name))
  const runs = planRuns(options.grader, 1).filter(
    ({ plan }) => scenario === undefined || plan.scenario === scenario,
  )
  return (await gradeUntilFailure(options, runs))?.report.verdict ?? 'passed'
}

it.each([
  '1.1-ambiguous-message-ids',
  '1.3-gossips-on-every-write',
  '1.4-tick-outlives-configure',
  '1.5-drains-backlog-slowly',
  '1.5-resends-backlog-on-every-write',
  '1.5-unreachable-never-tried-again',
  '2.4-exchange-ends-if-root-moved',
  '2.4-pushes-back-only-if-larger',
  '2.4-repair-keeps-cached-digest',
  '2.5-counts-fanout-as-sent',
  '3.2-acks-after-first-copy',
  '3.2-delays-its-ack',
  '3.2-each-write-resets-fallback',
  '3.2-timeout-fits-small-trees',
  '3.3-repaired-values-not-passed-on',
  '4.2-omits-early-tombstones',
  '4.2-silent-while-set-is-empty',
  '4.2-tombstones-expire',
  '4.3-node-ids-as-numbers',
  '4.3-skips-unchanged-value',
  '4.3-watermark-without-node',
  '4.4-numeric-tie-break',
  '4.5-same-millisecond-writes-tie',
  '5.1-old-timer-drops-new-suspicion',
  '5.1-piggybacks-only-latest-update',
  '5.2-ring-slot-survives-restart',
  '5.3-clock-as-tag',
  '5.3-keeps-only-greatest-dot',
  '5.3-keeps-what-both-sides-show',
  '5.5-acks-by-total',
  '5.5-overflows-32-bits',
  '5.5-stops-gossiping-when-idle',
])('%s fails', async (name) => {
  expect(await findVerdict(name)).toBe('violated')
})

it.each([
  ['1.4-stale-linger-timer', 'configured'],
  ['1.5-backoff-survives-reconnect', 'limit-partition-count'],
  ['1.5-one-exchange-at-a-time', 'generated'],
  ['1.5-repair-waits-for-quiet', 'generated'],
  ['2.1-bounded-draws', 'wide-fanout'],
  ['2.1-sender-replaced-by-next-peer', 'many-values'],
  ['2.4-collated-digest', 'digests'],
  ['2.4-digest-counts-a-value-twice', 'same-size'],
  ['2.5-interval-after-old-sleep', 'configured'],
  ['3.1-forgets-after-10-min', 'limit-idle-time'],
  ['3.2-downed-peer-never-readded', 'limit-downtime'],
  ['3.2-one-missing-ack-ignored', 'crash-after-ack'],
  ['3.2-sequence-wraps-at-1024', 'limit-values'],
  ['3.2-tree-id-is-a-prefix', 'limit-value-size'],
  ['3.3-fetch-pinned-to-announcer', 'crash-during-repair'],
  ['3.3-id-is-32-char-prefix', 'generated'],
  ['3.3-lamport-watermark', 'generated'],
  ['3.4-blocklist-hits-author', 'moving-partition'],
  ['3.4-page-larger-than-send-limit', 'limit-value-size'],
  ['4.1-frame-splits-surrogates', 'limit-value-size'],
  ['4.3-digest-joined-with-commas', 'generated'],
  ['4.3-four-bit-counter-wraps', 'generated'],
  ['4.3-xor-rows-cancel', 'lookalikes'],
  ['4.5-null-keeps-old-value', 'generated'],
  ['4.5-snapshot-shares-one-stamp', 'crossed-backlogs'],
  ['5.1-reaped-member-walks-back', 'limit-downtime'],
  ['5.2-generation-sanity-check', 'limit-downtime'],
  ['5.2-version-wraps-at-256', 'limit-uptime'],
  ['5.3-tag-without-separator', 'generated'],
  ['5.3-tombstones-collected-after-5-min', 'limit-partition'],
  ['5.4-quota-leaks-on-timeout', 'limit-partition'],
])('%s fails in %s', async (name, scenario) => {
  expect(await findVerdict(name, scenario)).toBe('violated')
})

it('1.5 accepts a timeout that comes from a round trip at startup', async () => {
  expect(await findVerdict('1.5-timeout-from-startup-rtt')).toBe('passed')
})

it.each([
  ['1.3', 'restart'],
  ['2.3', 'lossy-25'],
])('%s accepts a ticker that makes up the rounds that its late start delayed', async (task, scenario) => {
  const solution = readFileSync(solutionFile(resolveTask(task, { cwd: '.' })), 'utf8')
  expect(solution).toContain('node.every(')
  const source = `${solution.replaceAll('node.every(', 'every(')}
    function every(ms, tick) {
      let due = performance.now(), timer
      const arm = () => { timer = setTimeout(() => (arm(), tick()), (due += ms) - performance.now()) }
      arm()
      return { cancel: () => clearTimeout(timer) }
    }`
  const options = await harness.createGradeOptions(task, source)
  const runs = planRuns(options.grader, 1).filter(({ plan }) => plan.scenario === scenario)
  expect((await gradeRuns(options, runs)).report.verdict).toBe('passed')
})

it("1.5 rejects a cursor from the asker's own round counter, and shows the start times that break it", async () => {
  const { failure } = await gradeProgram('1.5-cursor-from-own-round')
  expect(failure?.steps?.[0]).toMatchObject({
    at: 0,
    isContext: true,
    text: expect.stringContaining('staggered'),
  })
})

it.each([
  ['3.1-startup-handshake', 'generated'],
  ['3.2-timeout-from-first-round-trip', 'generated-fault-free'],
  ['5.1-pings-at-startup', 'fault-free'],
  ['5.4-slow-open', 'generated'],
])('%s, which uses its clock during startup, passes %s', async (name, scenario) => {
  expect(await findVerdict(name, scenario)).toBe('passed')
})

async function listFailedChecks(task: string, source: string, scenario: string, seed: number) {
  const options = await harness.createGradeOptions(task, source)
  const plan = buildScenarioPlan(options.grader, scenario, seed)
  const traces = await runBundle(harness.sandbox, await harness.bundle(source, 'program.ts'), [plan])
  return traces
    .flatMap((trace) => evaluateRun(options.grader, new Run(trace)).findings)
    .flatMap(({ check, finding }) => (finding.kind === 'fails' ? check.id : []))
}

it.each(['1000', '700', '800 + 400 * Math.random()'])(
  '3.3 rejects gossip every %s ms that stops a value in the tree',
  async (interval) => {
    const source = readProgram('3.3-gossip-races-the-tree').replace('1000', interval)
    for (const seed of [1001, 2001, 3001])
      expect(await listFailedChecks('3.3', source, 'steady-writes', seed)).toEqual(['latency'])
  },
)

it('3.3 withholds its star from gossip that encodes the full state', async () => {
  const source = readProgram('3.3-encoded-full-state')
  expect(await listFailedChecks('3.3', source, 'long-values', 1001)).toEqual(['payload'])
})

it.each(['1.5', '3.3', '4.1', '4.3'])(
  "%s rejects a cursor that skips part of a peer's log, and accepts the fix",
  async (task) => {
    const buggy = readProgram(`${task}-cursor-is-own-length`)
    const verdicts = []
    for (const source of [buggy, buggy.replace('peer, log.length', 'peer, offset + page.entries.length')]) {
      const options = await harness.createGradeOptions(task, source)
      const lossyRuns = planRuns(options.grader, 1).filter(({ plan }) => plan.shape === 'lossy')
      verdicts.push((await gradeRuns(options, lossyRuns)).report.verdict)
    }
    expect(verdicts).toEqual(['violated', 'passed'])
  },
)

it.each(['n1 n2', 'n1 n3', 'n1 n4', 'n2 n3', 'n2 n4', 'n3 n4'])(
  '3.4 rejects gossip that never uses the link %s',
  async (link) => {
    const solution = readFileSync((await harness.createGradeOptions('3.4')).file, 'utf8')
    const peers = `node.peers.filter((peer) => [node.id, peer].sort().join(' ') !== '${link}')`
    const options = await harness.createGradeOptions('3.4', solution.replace('[...node.peers]', peers))
    const runs = planRuns(options.grader, 1).filter(({ plan }) => plan.scenario === 'two-pairs')
    expect((await gradeUntilFailure(options, runs))?.report.verdict).toBe('violated')
  },
)

it.each([
  '1.5-direct-with-capped-backoff',
  '1.5-retry-timer-per-value',
  '2.5-wraps-node-methods',
  '4.3-array-find-to-everyone',
  '5.3-tag-arrays-to-everyone',
  '5.4-one-grant-every-2-s',
  // These were written as bugs, but need inputs that the tasks now rule out.
  '2.2-ceil-of-noise',
  '2.3-configure-debounces-rounds',
  '4.5-reservoir-forgets-max',
  '5.5-halves-outgrow-doubles',
])('%s passes', async (name) => {
  expect(await findVerdict(name)).toBe('passed')
})

// If one of these is ever caught, move it up, and update "Known gaps" in docs/grading.md.
it.each(['1.1-hash-as-identity', '4.2-one-packet-per-exchange'])('%s is a known gap', async (name) => {
  expect(await findVerdict(name)).toBe('passed')
})

it.each([
  ['1.5-one-cursor-for-all-peers', 'value-missing', 2],
  ['2.3-resyncs-once-per-set', 'not-converged-after-restart', 1],
  ['2.4-answers-each-digest-once', 'value-missing', 1],
  ['4.1-accepts-delta-after-gap', 'value-missing', 1],
  ['4.1-evicts-all-but-two-peers', 'value-missing', 2],
  ['4.4-compares-only-its-own-keys', 'write-not-visible', 1],
  ['5.1-dropped-beats-any-incarnation', 'restarted-member-missing', 1],
  ['5.1-late-probe-revives-dropped-node', 'crashed-member-reappeared', 1],
  ['5.3-delta-jumps-the-clock', 'value-disappeared', 1],
  ['5.4-transfer-ids-collide', 'rejected-with-seats-left', 1],
  ['5.4-writes-back-stale-stock', 'oversold', 1],
])('%s fails with %s, and matches no known mistake', async (name, reason, seed) => {
  const { report, failure } = await gradeProgram(name, seed)
  expect({ reason: failure?.reason, mistakes: report.mistakes }).toEqual({ reason, mistakes: [] })
})

it.each([
  ['4.1-digest-by-join', 'value-missing', { value: '1', lookalike: 1 }],
  ['4.4-ambiguous-counter-ids', 'wrong-vector', { role: 'key', value: '1x' }],
  ['5.3-keys-become-strings', 'coerced-value', { value: 1111 }],
])('%s fails with %s, because of %j', async (name, reason, unusualData) => {
  const { report, failure } = await gradeProgram(name)
  expect({ reason: failure?.reason, mistakes: report.mistakes }).toMatchObject({
    reason,
    mistakes: [{ unusualData }],
  })
})

it('recognizes a second value that overwrites the pending one', async () => {
  const { report } = await gradeProgram('3.2-one-pending-per-neighbor')
  expect(report.mistakes).toMatchObject([{ slug: 'one-pending-per-neighbor' }])
})

it.skipIf(!(await hasGoToolchain()))(
  'says that a Go node with a deadlocked retry queue stopped making progress',
  { timeout: 600_000 },
  async () => {
    const source = readProgram('1.5-queue-deadlock.go')
    const cwd = createTempDir({ 'main.go': source })
    const { report } = await gradeAsJson(['1.5', '--file', 'main.go', '--seed', '1'], { cwd })
    expect(report.mistakes).toMatchObject([{ slug: 'stalled-sender' }])
    const line = findCommentedLine(source, 'DEADLOCK')
    expect(report.explanation?.events.map(({ text }) => text)).toContainEqual(
      expect.stringContaining(`waiting to send on a channel at main.go:${line}.`),
    )
  },
)

it('shows that a node had the refutation before it dropped the member', async () => {
  const { failure } = await gradeProgram('5.1-suspicion-outlives-denial')
  const dropper = failure?.steps?.at(-1)?.node
  const kinds = failure?.steps?.filter(({ node }) => node === dropper).map(({ kind }) => kind)
  // The suspicion, the refutation and the drop.
  expect(kinds).toEqual(['learn', 'learn', 'forget'])
})

it.each([
  ['5.1-stale-alive-cancels-timer', 'deliver', '.cancel()'],
  ['5.1-stale-alive-clears-deadline', 'deliver', 'deadlines.delete(id)'],
  ['5.1-only-the-accuser-starts-a-timer', 'learn', 'members.set(id, member)'],
  ['5.1-only-the-accuser-counts-down', 'learn', 'Object.assign(row, news)'],
])('%s never drops a suspect, and the report shows only the call behind the %s', async (name, kind, code) => {
  const { report, failure } = await gradeProgram(name)
  expect(failure?.reason).toBe('crashed-member-listed')
  expect(findCauseStep(failure?.steps ?? [])?.kind).toBe(kind)
  const opening = report.explanation?.events[report.explanation.opensOn]
  expect(opening?.calls).toHaveLength(1)
  expect(opening && listEventLines(opening)).toContainEqual(
    expect.objectContaining({ text: expect.stringContaining(code), hasRun: true }),
  )
})

it('fails a node whose suspicion is canceled by an "alive" with a lower incarnation', async () => {
  expect(await findVerdict('5.1-lower-incarnation-cancels-timer', 'restarted-suspect')).toBe('violated')
})

it("shows the sender's code when an overwritten value comes back", async () => {
  const { report, failure } = await gradeProgram('4.5-gossip-shares-one-stamp')
  expect(failure?.reason).toBe('value-reverted')
  expect(listShownLines(report)).toContainEqual(
    expect.objectContaining({ text: expect.stringContaining('Math.max(...stamps)'), hasRun: true }),
  )
})

it.each(['accuser-crashes', 'stale-suspect', 'stale-peer', 'restarted-suspect'])(
  "5.1 accepts timers that only a node's own probes start, if it keeps probing suspects, in %s",
  async (scenario) => {
    expect(await findVerdict('5.1-keeps-probing-suspects', scenario)).toBe('passed')
  },
)

it('shows the tombstone that arrived and changed nothing', async () => {
  const { report } = await gradeProgram('4.2-early-tombstone-from-peer-dropped')
  expect(listShownLines(report)).toContainEqual(expect.objectContaining({ line: 35, hasRun: true }))
})

it('shows the message that made a node acknowledge past a gap', async () => {
  const options = await harness.createGradeOptions('2.5', readProgram('2.5-ack-jumps-gap'))
  const { report } = await grade(toLockstepGrading(options))
  const failure = report.checks.find(({ id }) => id === 'convergence')
  expect(failure?.steps?.find(({ passesIf }) => passesIf)).toMatchObject({ passesIf: 'lost' })
  expect(listShownLines(report).flatMap(({ notes }) => notes)).toContainEqual(expect.stringContaining('got'))
})

it('shows the timer that discarded a tombstone', async () => {
  const { report } = await gradeProgram('4.2-tombstones-expire')
  const timers = report.explanation?.events.filter(({ kind }) => kind === 'timer') ?? []
  expect(timers.flatMap(listEventLines)).toContainEqual(expect.objectContaining({ line: 17, hasRun: true }))
  expect(reportSchema.parse(report).checks).toEqual(report.checks)
})

async function readShrunkPlan(program: string) {
  const cwd = await createDirWithWorkspace()
  const { failure } = await gradeProgram(program, 1, cwd)
  const folder = join(cwd, 'gossip-workspace', '.workbench', 'runs')
  const file = readdirSync(folder).find((name) => name.startsWith(`${failure?.replay}.`)) ?? ''
  const { plan }: Pick<Trace, 'plan'> = JSON.parse(readFileSync(join(folder, file), 'utf8'))
  expect(plan.shrunkFrom).toBeDefined()
  return plan
}

it('shrinks to writes whose contexts a client could have read', async () => {
  const { operations } = await readShrunkPlan('4.4-splices-while-iterating')
  const writes = operations.filter(({ body }) => body.type === 'vv_write')
  expect(writes.map(({ client, body }) => [client, body.context])).toEqual([
    ['c1', {}],
    ['c2', {}],
    ['c2', { c1: 1 }],
  ])
})

it('keeps the "open" request of every node in a shrunk run', async () => {
  const plan = await readShrunkPlan('5.4-answers-with-total-before')
  const opened = plan.operations.filter(({ body }) => body.type === 'open').map(({ node }) => node)
  expect(opened).toEqual(plan.nodes)
})

describe('a report is about the node where the value stopped', () => {
  const findBlamed = ({ explanation }: Report) => explanation?.events[explanation.opensOn]?.calls?.[0]

  it('in a tree, the last node on the path that has it', async () => {
    const { failure } = await gradeProgram('3.1-break-not-continue')
    // n2 and n3 are leaves under n1.
    expect(findCauseStep(failure?.steps ?? [])?.link).toEqual({ from: 'n1', to: 'n3' })
  })

  it('in a pull design, the holder that was asked for it', async () => {
    const { report } = await gradeProgram('4.3-watermark-own-clock')
    // Lines 27 to 30 handle a pull.
    expect(findBlamed(report)).toMatchObject({ node: 'n2', keyLine: { line: expect.toBeOneOf([28, 29]) } })
  })

  it("in a push design, the sender, even if its peers' pushes get replies too", async () => {
    const { report } = await gradeProgram('4.3-ack-marks-current-entry')
    // Line 31 handles an ack.
    expect(listShownLines(report)).toContainEqual(expect.objectContaining({ line: 31, hasRun: true }))
  })

  it('in a pull design, the node that stopped asking', async () => {
    const { report, failure } = await gradeProgram('3.3-stalled-sync-peer')
    expect([findBlamed(report)?.node]).toEqual(failure?.nodes)
  })
})

it('shows the merge that brought the tombstone, and not another at the same time', async () => {
  const { report } = await gradeProgram('4.2-tombstone-if-known')
  const { events = [], opensOn = 0 } = report.explanation ?? {}
  const merge = events[opensOn]?.calls?.[1]
  const requests = events.filter(({ kind }) => kind === 'client')
  // A request arrives in the event after its send. The second one has the tombstone.
  expect(merge?.eventId).toBe((requests[1]?.eventId ?? 0) + 1)
})

it("doesn't say that nodes fail to converge if they agree on a write that should have lost", async () => {
  const { report } = await gradeProgram('4.4-plain-clock')
  expect(failedChecks(report).map(({ id }) => id)).toEqual(['last-write'])
})
