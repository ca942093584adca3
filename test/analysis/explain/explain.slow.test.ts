import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { assert, describe, expect, it } from 'vitest'
import { explainFailure } from '../../../lib/analysis/explain/explain.ts'
import { grade } from '../../../lib/grading/grade/grade.ts'
import { renderExplanation } from '../../../lib/render/pictures/explanation/explanation.ts'
import type { Explanation } from '../../../lib/report/explanation.ts'
import { failedChecks } from '../../../lib/report/report.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import { recordCode } from '../../../lib/runtime/sandbox/record-code.ts'
import { plainStyle } from '../../render/style.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'
import { toLockstepGrading } from '../../support/lockstep.ts'
import { readProgram } from '../../support/program-files.ts'
import { findUnfounded } from './find-unfounded.ts'
import { findKeyLine, listEventLines } from './shown-lines.ts'

const harness = await setUpHarness()

/** A program's name starts with its task's number. */
async function explain(name: string, { isLockstep = false } = {}) {
  const options = await harness.createGradeOptions(name.slice(0, 3), readProgram(name))
  const { report, featuredRun, bundle } = await grade(isLockstep ? toLockstepGrading(options) : options)
  const [check] = failedChecks(report)
  assert(report.explanation && check && featuredRun && bundle)
  async function record(maxEvents = Infinity) {
    assert(featuredRun && bundle)
    const recording = await recordCode(harness.sandbox, bundle, featuredRun, {
      auditsWrites: true,
      maxEvents,
    })
    assert(recording.kind === 'recorded')
    return recording
  }
  return { report, explanation: report.explanation, check, run: new Run(featuredRun), record }
}

const findOpeningLine = ({ events, opensOn }: Explanation) => findKeyLine(events[opensOn])
const listShown = ({ events, opensOn }: Explanation) => listEventLines(events[opensOn])
const findShown = (explanation: Explanation, number: number) =>
  listShown(explanation).find(({ line }) => line === number)

/** The first and last line of each function, by call. */
const listRanges = ({ events, opensOn }: Explanation) =>
  events[opensOn]?.calls?.map(({ functions }) =>
    functions.map(({ lines }) => [lines[0]?.line, lines.at(-1)?.line]),
  )

describe('an ack that clears the whole outbox', async () => {
  // In lockstep, the new value comes from a third node, so two messages race.
  const { explanation, check, run, record } = await explain('1.5-ack-clears-outbox', { isLockstep: true })
  const { events, picture } = explanation

  it('opens on the line that clears it', () => {
    expect(findOpeningLine(explanation)).toMatchObject({
      text: expect.stringContaining('box.clear()'),
      hasRun: true,
    })
  })

  it('splits the message that races with a new value, and no other', () => {
    expect(events.flatMap(({ arrow }) => (arrow ? [[arrow.from, arrow.to, arrow.outcome]] : []))).toEqual([
      ['n2', 'n3', 'in-flight'],
      ['n1', 'n2', 'delivered'],
      ['n2', 'n3', 'delivered'],
      ['n3', 'n2', 'delivered'],
    ])
  })

  it('is a sequence that ends with the node that lacks the value', () => {
    expect(picture).toMatchObject({
      kind: 'sequence',
      nodes: ['n1', 'n2', 'n3'],
      outcome: { states: [{ isWrong: false }, { isWrong: false }, { node: 'n3', isWrong: true }] },
    })
  })

  it('has the same picture, but no code or variables, without a recording', () => {
    const plain = explainFailure(check, run)
    expect(plain.picture).toEqual(picture)
    expect(
      plain.events.filter(({ calls, changes }) => calls || changes.some(({ isVariable }) => isVariable)),
    ).toEqual([])
    expect(findUnfounded(plain, run, [])).toEqual([])
  })

  it('has no code for the blamed event if the recording ends before it', async () => {
    const recording = await record(events.find(({ arrow }) => arrow?.from === 'n1')?.eventId)
    const partial = explainFailure(check, run, { recording })
    const times = partial.events.flatMap(({ calls = [] }) => calls.map(({ at }) => at))
    expect(times).not.toEqual([])
    expect(Math.max(...times)).toBeLessThan(Number(recording.until))
    expect(partial.events[partial.opensOn]).toMatchObject({ kind: 'missing', calls: undefined })
    expect(findUnfounded(partial, run, recording.calls)).toEqual([])
  })

  it("is rejected by the sweep's check if a node, value or time is changed", async () => {
    const { calls } = await record()
    const json = JSON.stringify(explanation)
    const check = (text: string) => findUnfounded(JSON.parse(text), run, calls)
    expect(check(json)).toEqual([])
    for (const [from, to] of [
      ['"headline":"', '"headline":"n4 '],
      ['"from":"n2"', '"from":"n1"'],
      ['"label":"sync [', '"label":"sync [9'],
      ['"outcome":"delivered"', '"outcome":"dropped"'],
      ['"stores ', '"stores 9'],
      ['"outbox.n3 = Set {', '"outbox.n3 = Set {9'],
      ['"lacks ', '"has '],
      [`"at":${events[0]?.at}`, '"at":1'],
    ] as const)
      expect(check(json.replace(from, to)), to).not.toEqual([])
  })
})

it('opens on the line where an ack deletes a newer entry', async () => {
  const { explanation } = await explain('4.2-ack-deletes-newer-entry')
  expect(findOpeningLine(explanation)?.text).toContain('pending.delete(element)')
})

it('shows the line that evicts a peer, although a smaller run of lookalike sets fails too', async () => {
  const source = readFileSync('solutions/2-gossip-protocol/5-tuning/mistakes/evicts-peers.ts', 'utf8')
  const { report } = await grade(await harness.createGradeOptions('2.5', source))
  assert(report.explanation)
  expect(listShown(report.explanation).map(({ text }) => text)).toContainEqual(
    expect.stringContaining('unresponsive.add(peer)'),
  )
})

it('shows a flag that stays set, and the timeout that should have cleared it', async () => {
  const { explanation, run } = await explain('3.3-busy-flag-never-cleared')
  const { events } = explanation
  const index = events.findIndex(({ changes }) => changes.some(({ text }) => text === 'busy = true'))
  const setting = events[index]
  assert(setting)
  expect(run.messages({ from: setting.node ?? '', type: 'swap' }).at(-1)?.event.at).toBe(setting.at)
  expect(events[index + 1]).toMatchObject({ kind: 'timer', node: setting.node, at: setting.at + 250 })
  expect(listShown(explanation).find(({ text }) => text.includes('if (busy'))).toMatchObject({
    hasRun: true,
    notes: ['busy = true'],
  })
})

it('shows a read with its helper, and then the repair that left its cache stale', async () => {
  const { explanation, check } = await explain('2.4-cache-stale-after-repair')
  const node = check.steps?.at(-1)?.node
  expect(explanation.events[explanation.opensOn]?.calls).toMatchObject([{ node }, { node }])
  expect(listRanges(explanation)).toEqual([
    [
      [22, 22],
      [11, 14],
    ],
    [[40, 42]],
  ])
})

it('shows the condition that kept a write from being stored, below the read', async () => {
  const { explanation } = await explain('4.4-siblings-deduplicated-by-value')
  expect(findShown(explanation, 23)?.notes).toEqual(['other.value = 7', 'version.value = 7'])
})

it('shows the two versions that a handler compared, and no values that it only read', async () => {
  const { explanation } = await explain('2.3-version-restarts-at-zero')
  const [handler] = explanation.events[explanation.opensOn]?.calls?.[0]?.functions ?? []
  expect(handler?.lines.map(({ line }) => line)).toEqual([41, 42, 43, 44, 45, 46, 47, 48])
  expect(handler?.lines.filter(({ notes }) => notes.length > 0)).toMatchObject([
    { line: 44, notes: ['list.version = 1', 'lists[owner]?.version = 1'] },
  ])
  expect(findOpeningLine(explanation)?.line).toBe(44)
})

it('shows the merge that stored the wrong value', async () => {
  const { explanation } = await explain('4.5-null-keeps-old-value')
  expect(listShown(explanation).find(({ text }) => text.includes('entry.value ?? old?.value'))?.hasRun).toBe(
    true,
  )
})

it('shows the reply that left the value out', async () => {
  const { explanation } = await explain('4.5-changes-since-by-write-time')
  expect(findShown(explanation, 34)?.hasRun).toBe(true)
})

it("leaves out an operand from one pass of a loop, which the call's effects would contradict", async () => {
  const { explanation } = await explain('1.4-shared-batch-cleared-by-first-flush')
  expect(findShown(explanation, 33)).toMatchObject({ hasRun: true, notes: [] })
})

it('opens a late value on its timer, and never draws the topology message', async () => {
  const { explanation } = await explain('1.3-slow-interval')
  expect(explanation.picture.kind).toBe('spread')
  expect(listRanges(explanation)?.[0]).toEqual([[21, 25]])
  expect(findOpeningLine(explanation)?.line).toBe(21)
  expect(explanation.events.filter(({ at }) => at <= 0)).toEqual([])
})

it('names the peer that was picked least, as well as the favorites', async () => {
  const { check, run } = await explain('2.1-hash-table-walk-as-sample')
  const { node = '', text } = check.steps?.at(-1) ?? {}
  const counts = run.nodes.flatMap((to) => (to === node ? [] : run.messages({ from: node, to }).length))
  expect(text).toContain(`and ${Math.min(...counts)} to`)
})

it('leads with the dropped sibling, not with the wrong vector that followed from it', async () => {
  const { report, check, explanation } = await explain('4.4-one-sided-dominance')
  expect(report.checks.find(({ id }) => id === 'vectors')?.status).toBe('failed')
  expect(check).toMatchObject({ id: 'siblings', size: { nodes: 1, requests: 2 } })
  expect(findOpeningLine(explanation)?.line).toBe(6)
})

it("shows a constant with its function, and doesn't mark a branch that wasn't taken", async () => {
  const { explanation } = await explain('1.1-switch-never-forwards')
  expect(listRanges(explanation)).toEqual([
    [
      [3, 3],
      [4, 14],
    ],
  ])
  expect(listShown(explanation).flatMap(({ line, hasRun }) => (hasRun ? line : []))).toEqual([5, 9, 10, 11])
  const { text, skipped } = findShown(explanation, 10) ?? {}
  expect(text?.slice(skipped?.from, skipped?.to)).toBe("node.send('n2', { type, message })")
})

describe('the first screen at 80×24', () => {
  const draw = (explanation: Explanation) =>
    renderExplanation(explanation, plainStyle(80), { height: 20 }).join('\n')

  it('draws a premature ack, the crash after it, and the code that sent it', async () => {
    const { explanation } = await explain('3.2-acks-before-children')
    // In this tree of three nodes, n1 is the only relay.
    expect(draw(explanation)).toMatch(/▸[^\n]*broadcast_ack 1111.*n1 crashed.*got the ack.*lacks 1111/s)
    expect(draw(explanation)).toMatch(
      /─ n1 handles broadcast[^\n]*\n +21 +node\.on.*Likely cause: Premature ack/s,
    )
    const zoomed = renderExplanation(explanation, plainStyle(80), { height: 20, isZoomed: true })
    expect(zoomed.join('\n')).toMatch(/▌ +return src/)
  })

  it('blames the node that dropped a value, rather than the last leaf to receive it', async () => {
    const { explanation } = await explain('3.3-gossip-suppresses-tree')
    expect(draw(explanation)).toMatch(/gossip.*▸[^\n]*tree_broadcast.*this\.seen\.has\(message\) = true/s)
    // With four children each, only n1 to n6 of 25 nodes aren't leaves.
    expect(draw(explanation)).toMatch(/n[1-6] already had \S+, and didn't forward it/)
  })

  it('shows both digests of a set, in a run with nothing else', async () => {
    const { explanation, run } = await explain('2.4-digest-sort-ties-number-and-string')
    expect(run.requests('broadcast')).toHaveLength(4)
    for (const json of ['[1,"1"]', '["1",1]']) {
      expect(draw(explanation)).toContain(`had ${json}`)
      expect(draw(explanation)).toContain(createHash('sha256').update(json).digest('hex').slice(0, 8))
    }
  })
})
