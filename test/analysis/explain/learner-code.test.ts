import { format } from 'prettier'
import { assert, expect, it } from 'vitest'
import { replay } from '../../../lib/grading/grade/replay.ts'
import { renderExplanation } from '../../../lib/render/pictures/explanation/explanation.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { plainStyle } from '../../render/style.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'
import { readProgram } from '../../support/program-files.ts'
import { buildScenarioPlan } from '../../support/task-grading.ts'
import { findKeyLine, listEventLines } from './shown-lines.ts'

const harness = await setUpHarness()

/** The requests that each failure needs. In 4.5, the stub's timer runs between the last write and the report. */
const keeps: Record<string, (operation: Plan['operations'][number]) => boolean> = {
  '2.5': ({ at, node }) => at < 3000 && node === 'n7',
  '4.5': ({ at, body }) => (body.type === 'bench_report' ? at > 5000 : at < 500),
}

async function explain(task: string, scenario: string, source: string) {
  const options = await harness.createGradeOptions(task, source)
  const plan = buildScenarioPlan(options.grader, scenario, 1001)
  const operations = plan.operations.filter(keeps[task] ?? Boolean)
  const { explanation } = (
    await replay(options, { task, scenario, seed: 1001, shrunk: false }, { ...plan, operations })
  ).report
  const event = explanation?.events[explanation.opensOn]
  assert(explanation && event?.calls)
  const folded = event.calls
    .flatMap(({ functions }) => functions.filter(({ isFolded }) => isFolded))
    .map(({ lines }) => lines[0]?.text.match(/(\w+)\(/)?.[1])
  return { explanation, event, folded, firstTitle: event.calls[0]?.title }
}

const shadowed = readProgram('2.5-shadowed-fanout')

it("starts with the learner's handler, and folds the stub's functions that aren't blamed", async () => {
  const { explanation, folded, firstTitle } = await explain('2.5', 'configured', shadowed)
  expect(firstTitle).toContain('handles configure')
  expect(folded).toEqual(['pickPeers'])

  const style = plainStyle(80)
  expect(renderExplanation(explanation, style).join()).not.toContain('const pool')
  expect(renderExplanation(explanation, style, { isZoomed: true }).join()).toContain('const pool')
  expect(renderExplanation(explanation, { ...style, unfoldsCode: true }).join()).toContain('const pool')
})

it('folds a reformatted function, but not an edited one', async () => {
  const reformatted = await format(shadowed, { parser: 'typescript', printWidth: 40, useTabs: true })
  expect((await explain('2.5', 'configured', reformatted)).folded).toEqual(['pickPeers'])
  const edited = shadowed.replace('length < count', 'length <= count')
  expect((await explain('2.5', 'configured', edited)).folded).toEqual([])
})

it("shows the learner's handler instead of a later call of the stub's timer", async () => {
  const { event, folded } = await explain('4.5', 'replicas-5', readProgram('4.5-performance-now'))
  expect(listEventLines(event).map(({ text }) => text.trim())).toContain(
    'samples.push(performance.now() - entry.at)',
  )
  expect(folded).toEqual(['wins', 'summarize'])
  expect(findKeyLine(event)?.line).toBeLessThan(40)
})

const spliced = readProgram('1.3-splice-neighbors')

it('gives one deadline, and shows the empty collection of a loop', async () => {
  const { explanation, event } = await explain('1.3', 'pair', spliced)
  expect(explanation.events.find(({ kind }) => kind === 'missing')?.text).not.toMatch(/\d s\b/)
  expect(listEventLines(event).flatMap(({ notes }) => notes)).toEqual(
    expect.arrayContaining(['targets is empty', 'neighbors = []']),
  )
})

it('calls a collection empty only if its loop ran, and found no items', async () => {
  const loops = `new Set().forEach((value) => seen.add(value))
    for (const key of new Map().keys()) {
      seen.add(key)
    }
    for (const value of seen) if (seen.size < 0) seen.add(value)
    if (seen.size < 0) for (const value of seen) {
      seen.add(value)
    }
    const targets`
  const { event } = await explain('1.3', 'pair', spliced.replace('const targets', loops))
  const notes = listEventLines(event).flatMap(({ notes }) => notes.filter((note) => note.endsWith('empty')))
  expect(notes).toEqual(['new Set() is empty', 'new Map().keys() is empty', 'targets is empty'])
})

it('puts the note about an empty chain of calls on its forEach', async () => {
  const chain = `node.nodeIds
      .filter((id) => id === '')
      .forEach((id) => seen.add(id))
    const targets`
  const { event } = await explain('1.3', 'pair', spliced.replace('const targets', chain))
  const lines = listEventLines(event).filter(({ notes }) => notes.includes('nothing to loop over'))
  expect(lines.map(({ text }) => text.trim())).toEqual(['.forEach((id) => seen.add(id))'])
})

it('marks a call as having thrown only if it threw', async () => {
  const throwing = spliced.replace('seen.add(message)', 'seen.push(message)')
  const { event: crash } = await explain('1.3', 'pair', throwing)
  expect(crash.calls).toMatchObject([{ hasThrown: true, keyLine: { line: 10 } }])
  const { event: lostValue } = await explain('1.3', 'pair', spliced)
  expect(lostValue.calls?.filter(({ hasThrown }) => hasThrown)).toEqual([])
})
