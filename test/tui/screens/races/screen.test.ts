import { expect, it } from 'vitest'
import { UserError } from '../../../../lib/common/user-error.ts'
import type { Report } from '../../../../lib/report/report.ts'
import type { RaceCheckOutcome, RaceCheckStage } from '../../../../lib/tui/kit/store/race-check.ts'
import type { TuiServices } from '../../../../lib/tui/kit/store/services.ts'
import { violatedReport } from '../../../render/reports.ts'
import { debriefedReport, gradeAs, manualClock } from '../../fakes.ts'
import { renderApp } from '../../render.tsx'

const file = '/home/ada/main.go'
const race: RaceCheckOutcome = {
  kind: 'race',
  race: {
    node: 'n2',
    accesses: [
      { kind: 'read', file: '/go/node.go', line: 90, code: 'return n.id', libraryFunction: 'Node.ID' },
      { kind: 'write', file, line: 23, code: 'seen[value] = true' },
    ],
  },
}

/** Opens the result of a Go program. The test settles its race checks. */
async function openResult(report: Report = debriefedReport, changes: Partial<TuiServices> = {}) {
  const clock = manualClock()
  const watchers = new Set<() => void>()
  const checks: {
    signal: AbortSignal
    onStage(stage: RaceCheckStage): void
    finish(outcome: RaceCheckOutcome): void
    fail(error: Error): void
  }[] = []
  const app = await renderApp({
    clock,
    getFile: ({ number }) => (number === '1.1' ? file : number),
    grade: gradeAs({ ...report, file }),
    checkRaces: (_, signal, onStage) =>
      new Promise((finish, fail) => checks.push({ signal, onStage, finish, fail })),
    watch(watched, onChange) {
      if (watched === file) watchers.add(onChange)
      return () => watchers.delete(onChange)
    },
    ...changes,
  })
  await app.press('enter', 'g')
  async function after(action: () => void) {
    action()
    await app.press()
    return app.press()
  }
  const save = () =>
    after(() => {
      for (const onChange of [...watchers]) onChange()
    })
  return { ...app, checks, clock, after, save }
}

it("says on every tab of a pass that races weren't checked, and that the key leaves the sandbox", async () => {
  const { press, text } = await openResult()
  expect(text().split('\n').at(-1)).toContain('R races')
  for (const screen of [text(), await press('tab'), await press('tab')])
    expect(screen).toMatch(/races weren't checked\. R .*outside the sandbox/)
  expect(await press('?')).toMatch(/R +Check for races/)
})

it.each<[string, Report, Partial<TuiServices>]>([
  ['without the extras', debriefedReport, { checkRaces: undefined }],
  ['for TypeScript', debriefedReport, { getFile: () => '/home/ada/main.ts' }],
  ['after a failure', violatedReport, {}],
])('offers no check %s', async (_, report, changes) => {
  const { press, text, checks } = await openResult(report, changes)
  expect(text()).not.toMatch(/\braces/)
  expect(await press('R', '?')).not.toMatch(/\braces/)
  expect(checks).toEqual([])
})

it('starts on :race, and never on Enter or a save', async () => {
  const { press, checks, save, after } = await openResult()
  await save()
  await press(':race')
  expect(checks).toHaveLength(1)
  await after(() => checks[0]?.finish(race))
  await save()
  await press('enter', 'enter', 'enter')
  expect(checks).toHaveLength(1)
})

it('shows its progress', async () => {
  const { press, checks, clock, after } = await openResult()
  expect(await press('R')).toMatch(/building.*outside the sandbox.*esc cancel/s)
  await after(() => checks[0]?.onStage('running'))
  expect(await after(() => clock.advance(2000))).toMatch(/checking… 2 s.*Step 2 of 2/s)
})

it.each(['esc', 'g'])('is canceled by %s, and ignores the late outcome', async (key) => {
  const { press, checks, after } = await openResult()
  await press('R', '?', 'esc')
  expect(checks[0]?.signal.aborted).toBe(false)
  await press(key)
  expect(checks[0]?.signal.aborted).toBe(true)
  expect(await after(() => checks[0]?.finish(race))).toContain("races weren't checked")
})

it('is stopped by a save', async () => {
  const { press, checks, save } = await openResult()
  await press('R')
  expect(await save()).toContain('stopped, because your program changed')
  expect(checks.map(({ signal }) => signal.aborted)).toEqual([true])
})

it('lets a save be graded while it is open', async () => {
  let gradings = 0
  const grade = gradeAs({ ...debriefedReport, file })
  const { press, save } = await openResult(debriefedReport, {
    grade: (...args) => {
      gradings++
      return grade(...args)
    },
  })
  await press('R')
  const before = gradings
  await save()
  expect(gradings).toBe(before + 1)
})

it("doesn't start while a save is being graded", async () => {
  const first = gradeAs({ ...debriefedReport, file })
  const regrading = Promise.withResolvers<void>()
  let isSaved = false
  const { press, checks, save } = await openResult(debriefedReport, {
    grade: (...args) => (isSaved ? regrading.promise.then(() => first(...args)) : first(...args)),
  })
  await press('R')
  isSaved = true
  await save()
  expect(await press('R')).toContain("Grading hasn't finished.")
  expect(await press('esc', 'R')).toContain("Grading hasn't finished.")
  expect(checks).toHaveLength(1)
  regrading.resolve()
})

it("shows a race's two lines, edits the learner's, and keeps the pass", async () => {
  const { press, checks, after, leaveRequests } = await openResult()
  await press('R')
  expect(await after(() => checks[0]?.finish(race))).toMatch(
    /read +node\.go:90 \| return n\.id.*write +main\.go:23 \| seen\[value\] = true.*e edit line 23/s,
  )
  expect(await press('e', 'enter', 'e')).toMatch(/✓ passed.*data race at main\.go:23/s)
  expect(leaveRequests).toEqual(Array(2).fill({ kind: 'edit', file, line: 23 }))
})

it('is outdated by a save, until the next check', async () => {
  const { press, checks, after, save } = await openResult()
  await press('R')
  await after(() => checks[0]?.finish(race))
  expect(await save()).toContain('outdated result')
  expect(await press('esc')).toContain("races weren't checked")
  await press('R')
  const screen = await after(() => checks[1]?.finish({ kind: 'no-race', message: 'It found no race.' }))
  expect(screen).toMatch(/It found no race.*may still have a race/s)
  expect(screen).not.toContain('outdated')
  expect(await press('esc')).toContain('saw no race')
})

it("doesn't show another failure as a race", async () => {
  const { press, checks, after } = await openResult()
  await press('R')
  const screen = await after(() => checks[0]?.fail(new UserError('no-go', 'Install Go.')))
  expect(screen).toMatch(/races weren't checked.*Install Go\./s)
  expect(screen).not.toContain('✗')
  expect(await press('esc')).toMatch(/✓ passed.*races weren't checked/s)
})

it("agrees with the notes of a pass that `grade` saved, and doesn't repeat their advice", async () => {
  const withNote = (id: 'no-race' | 'races-unchecked') =>
    openResult({ ...debriefedReport, notes: [{ id, message: 'Add --race.' }] })
  expect((await withNote('races-unchecked')).text()).not.toContain('--race')
  expect((await withNote('no-race')).text()).not.toContain("weren't checked")
})
