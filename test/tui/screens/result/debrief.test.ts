import { assert, describe, expect, it } from 'vitest'
import type { CheckResult, Report } from '../../../../lib/report/report.ts'
import type { Debrief } from '../../../../lib/rules/grader/lesson.ts'
import type { TuiServices } from '../../../../lib/tui/kit/store/services.ts'
import { ownComparison } from '../../../render/own-comparison.ts'
import { debrief, debriefedReport, fakeServices, gradeEvents } from '../../fakes.ts'
import { renderApp } from '../../render.tsx'
import { track } from '../../track.ts'
import { studyTexts } from '../study/texts.ts'
import { renderGraded } from './render-graded.ts'

function renderPass(
  changes: Partial<Debrief> = {},
  services?: Partial<TuiServices>,
  stars: CheckResult[] = [],
) {
  const checks = [...debriefedReport.checks, ...stars]
  const report: Report = { ...debriefedReport, checks, debrief: { ...debrief, ...changes } }
  return renderGraded([gradeEvents(report)], undefined, {
    getProgress: ({ number }) => ({
      status: number === '1.1' ? 'started' : 'passed',
      stars: 0,
      attempts: 1,
      hints: [],
    }),
    ...services,
  })
}

const createMissedStar = (name: string): CheckResult => ({
  id: name,
  name,
  required: false,
  status: 'failed',
  message: 'It took 8 forwards.',
  scenario: 'ring-of-6',
  seed: 9,
})

it('opens after a pass without a timeline, and keeps the other tabs reachable', async () => {
  const { press, clock } = await renderPass()
  const frame = await press()
  expect(frame).toMatch(/\[Debrief].*Passed.*56 forwards.*Still breaks.*Why flood\?.*Compare.*Next +1\.3/s)
  expect(frame).not.toMatch(/seed|Measured/)
  expect(clock.timerCount).toBe(0)
  expect(await press('tab')).toMatch(/\[Table].*run 3 of 12/s)
})

it("keeps each missed star's explanation with 13 lines of findings, two missed stars and a long question", async () => {
  const findings = { kind: 'unmeasured', reason: `${'x'.repeat(39)} ${'y'.repeat(40)} `.repeat(13) } as const
  const stars = ['a', 'b'].map((letter) => createMissedStar(letter.repeat(72)))
  const { text, press } = await renderPass({ findings, question: 'Why? '.repeat(25) }, {}, stars)
  expect(text()).toMatch(/✓ passed.*press \] to see why, or h for a hint/s)
  expect(await press('end')).toMatch(/☆ a{72}\s+It took.*☆ b{72}\s+It took.*Next +1\.3/s)
})

it('shows 13 lines of findings with their blank lines before it scrolls', async () => {
  assert(debrief.findings.kind === 'measured')
  const table = { ...debrief.findings.table, rows: Array(9).fill([25]) }
  const { press } = await renderPass({ findings: { ...debrief.findings, table } })
  expect(await press()).toMatch(
    /Passed.*\n\nYou sent.*\n\n +nodes\n( +25\n){9}No faults\.\n\nStill breaks.*\n.*more/,
  )
})

it('keeps the verdict and the way forward in view while a long debrief scrolls', async () => {
  const reason = Array.from({ length: 40 }, (_, row) => `row${row}`.padEnd(70, '.')).join(' ')
  const { press } = await renderPass({ findings: { kind: 'unmeasured', reason } })
  expect(await press()).toMatch(/Passed.*row0.*o +Solutions.*Next +1\.3/s)
  expect(await press('page-down')).toMatch(/Passed.*row20.*o +Solutions.*Next +1\.3/s)
  expect(await press('end')).toMatch(/Passed.*row39.*Why flood\?.*o +Solutions.*Next +1\.3/s)
})

it('opens our solution, and each of the other designs', async () => {
  const { press } = await renderPass()
  expect(await press('o')).toMatch(/▸solution +Floods.*tree +Uses a tree.*ours = 2/s)
  expect(await press('tab')).toMatch(/▸tree.*tree\.js.*other = 3/s)
  expect(await press('tab')).toContain('ours = 2')
  expect(await press('esc')).toContain('[Debrief]')
})

it('pages through a solution with Enter, and then returns to the debrief', async () => {
  const revealSolution: TuiServices['revealSolution'] = (task) => {
    const { own, designs } = fakeServices().revealSolution(task)
    return { own, designs: [{ ...designs[0], source: `${'step()\n'.repeat(25)}finish()` }] }
  }
  const { press } = await renderPass({}, { revealSolution })
  expect(await press('o')).toContain('enter more')
  expect(await press('enter')).toContain('finish()')
  expect(await press('enter')).toContain('[Debrief]')
})

it('tells a Go learner which programs are not in Go', async () => {
  const revealSolution: TuiServices['revealSolution'] = (task) => {
    const {
      own,
      designs: [solution, ...variants],
    } = fakeServices().revealSolution(task)
    return { own, designs: [{ ...solution, file: 'solution.go' }, ...variants] }
  }
  const { press } = await renderPass({}, { revealSolution })
  expect(await press('o')).not.toContain('(in ')
  expect(await press('tab')).toContain('tree.js (in JavaScript)')
})

it('offers a key for its demo, which returns to the debrief', async () => {
  assert(debrief.findings.kind === 'measured')
  const { press } = await renderPass({ findings: { ...debrief.findings, demo: 'lost-write' } })
  expect(await press()).toMatch(/l +Lost write/)
  expect(await press()).not.toContain('lww-demo')
  expect(await press('l')).toContain('Step 1/13')
  expect(await press('esc')).toContain('[Debrief]')
})

it('explains a missed star in Why, and stays reachable', async () => {
  const featuredRun = gradeEvents(debriefedReport).find((event) => event.kind === 'run')?.trace
  const replayStar = async (report: Report) => ({ report, featuredRun })
  const { press } = await renderPass({}, { replayStar }, [createMissedStar('Skips the sender')])
  expect(await press()).toMatch(/☆ Skips the sender\s+It took 8 forwards/)
  expect(await press(']')).toMatch(/\[Why].*☆ Skips the sender\s+It took 8 forwards/s)
  expect(await press('shift-tab')).toContain('[Debrief]')
})

it('opens the question that it asks', async () => {
  const interview = studyTexts.interview.map((question) => ({ ...question, tasks: ['1.1'] }))
  const { press } = await renderPass(
    { question: 'Why both?' },
    { studyTexts: async () => ({ ...studyTexts, interview }) },
  )
  expect(await press('s')).toMatch(/▸ · +3\. Why both\?/)
  expect(await press('esc')).toContain('[Debrief]')
})

describe('the ending', () => {
  const compare: TuiServices['compare'] = async () => ({
    entries: track.tasks.map((task) => ({ task, status: 'passed', stars: 0, maxStars: 1 })),
    comparison: ownComparison,
  })

  it('is selected among the comparisons, from the debrief of a broadcast task', async () => {
    const frame = await (await renderPass({}, { compare })).press('c', 'enter')
    expect(frame).toMatch(/Which design should I use\?.*1\.2 tree/s)
    expect(frame).not.toContain('You passed')
    const other = await renderPass({ isComparable: false })
    expect(await other.press()).not.toContain('Compare')
  })

  it('is canceled by esc', async () => {
    let signal: AbortSignal | undefined
    const { press } = await renderPass(
      {},
      {
        compare(received) {
          signal = received
          return new Promise((_, reject) => received.addEventListener('abort', reject))
        },
      },
    )
    expect(await press('c', 'enter')).toContain('Measuring your programs')
    expect(await press('esc', 'esc')).toContain('[Debrief]')
    expect(signal?.aborted).toBe(true)
  })

  it('follows the ending after the last pass', async () => {
    const { press } = await renderPass({ isComparable: false, completesTrack: true }, { compare })
    expect(await press()).toContain('The track is complete')
    expect(await press('c', 'enter')).toContain('[Broadcast cost]')
    const progress = await press('shift-tab')
    expect(progress).toContain('You passed all 19 tasks, with 0 of 19 stars.')
    expect(progress).not.toContain('npx')
  })

  it('opens from the track, and has a tab for each table', async () => {
    const { press } = await renderApp({
      compare,
      getProgress: () => ({ status: 'passed', stars: 0, attempts: 1, hints: [] }),
    })
    expect(await press('c', 'end', 'enter')).toContain('all 19 tasks passed')
    expect(await press()).toContain('idle messages')
    for (const heading of ['worst', 're-adds']) expect(await press('tab')).toContain(heading)
    expect(await press('esc', 'esc')).toContain('19 of 19 passed')
  })

  it('opens from the track after the first pass, and not before', async () => {
    const getProgress: TuiServices['getProgress'] = ({ number }) => ({
      status: number === '1.1' ? 'passed' : 'new',
      stars: 0,
      attempts: 0,
      hints: [],
    })
    expect(await (await renderApp({ compare, getProgress })).press('c', 'end', 'enter')).toMatch(
      /should I use\? +1 of 19 passed/,
    )
    const { press } = await renderApp({
      compare,
      getProgress: () => ({ status: 'new', stars: 0, attempts: 0, hints: [] }),
    })
    expect(await press('c', 'end', 'enter')).toContain('Pass a task first.')
  })

  it('reports an error', async () => {
    const { press } = await renderPass({}, { compare: () => Promise.reject(new Error('no sandbox')) })
    expect(await press('c', 'enter')).toContain('no sandbox')
  })
})
