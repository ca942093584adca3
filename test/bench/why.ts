import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { mean, median } from 'mathjs'
import { loadTrack } from '../../lib/course/track/load.ts'
import { listPrograms } from '../../lib/course/track/solutions.ts'
import type { Task } from '../../lib/course/track/task.ts'
import { taskFilePath } from '../../lib/course/workspace/workspace.ts'
import { typingPauseMs } from '../../lib/tui/kit/store/watch-saves.ts'
import { keys } from '../tui/harness/keys.ts'
import { formatMs, print } from './measure.ts'
import { type BenchUi, saveAndWait, startUi } from './ui.ts'

// For a quick run, set BENCH_TASKS=1.5,2.5.
const selectedTasks = process.env.BENCH_TASKS?.split(',')
/** One save's time varies by half, so each row is the median of several. */
const savesPerCase = Number(process.env.BENCH_SAVES ?? 3)

/** Code may be added to an explanation later, so a screen counts as finished once it stays the same for this long. */
const stillMs = 300
const finishedWhy = /^(?!.*(grading|shrinking)).*\n.*\[Why\]/
const codeLine = /^[│ >]*\d+(▌| \|)/m

/** A save that repeats the failure on display takes another path: that run goes first, and the table isn't played. */
const cases = ['same failure', 'new failure'] as const
type Case = (typeof cases)[number]
type Timing = { ms: number; hasCode: boolean }

/**
 * Times each task's first mistake in a warm UI, from writing the file to the last frame of its Why. Another built checkout
 * gets the same programs, and the two take turns at every save. Times are wall-clock, so use a quiet machine.
 */
export async function benchWhy(root: string, baselineRoot: string | undefined): Promise<void> {
  const uis: BenchUi[] = []
  for (const checkout of baselineRoot ? [baselineRoot, root] : [root]) uis.push(await startUi(checkout))
  print('save to Why', baselineRoot ? 'baseline → here' : '')
  const rows: { name: Case; times: number[] }[] = []
  for (const task of loadTrack(root).tasks.filter(({ number }) => selectedTasks?.includes(number) ?? true)) {
    const [mistake] = listPrograms(task, 'mistakes') as [string]
    const source = readFileSync(mistake, 'utf8')
    let saves = 0
    // Each save changes the code, so that nothing about the last program can be reused. It also moves
    // the lines, because a screen that stays the same isn't drawn again.
    const edit = () => `${'\n'.repeat(saves)}${source}\nexport const save = ${saves++}\n`
    for (const ui of uis) await showFailure(ui, task, edit())
    for (const name of cases) {
      const sides = await timeCase(uis, task, name, edit)
      const times = sides.map((timings) => median(timings.map(({ ms }) => ms)))
      const hasCode = sides.map((timings) => timings.every((timing) => timing.hasCode))
      const note = hasCode.every(Boolean) ? '' : `code shown: ${hasCode.join(' → ')}`
      printTimes(`${task.number} ${path.parse(mistake).name}, ${name}`, times, note)
      rows.push({ name, times })
    }
    for (const ui of uis) await returnToTrack(ui)
  }
  for (const name of cases) {
    const listTimes = (side: number) => rows.flatMap((row) => (row.name === name && row.times[side]) || [])
    const summarize = (label: string, average: (times: number[]) => number) =>
      printTimes(
        `${label}, ${name}`,
        uis.map((_, side) => average(listTimes(side))),
      )
    summarize('median', median)
    summarize('geometric mean', (times) => Math.exp(mean(times.map(Math.log))))
  }
  for (const ui of uis) await ui.close()
}

function printTimes(label: string, times: number[], note = ''): void {
  const [before, after] = times
  const ratio = before && after ? `${(after / before).toFixed(2)}×` : ''
  print(label, times.map(formatMs).join(' → '), `${ratio} ${note}`.trim())
}

/** Returns each UI's timings. */
async function timeCase(uis: BenchUi[], task: Task, name: Case, edit: () => string): Promise<Timing[][]> {
  const sides = uis.map((ui) => ({ ui, timings: [] as Timing[] }))
  for (let save = 0; save < savesPerCase; save++)
    for (const { ui, timings } of save % 2 === 0 ? sides : sides.toReversed()) {
      if (name === 'new failure') await clearFailure(ui, task)
      timings.push(await timeSave(ui, task, edit()))
    }
  return sides.map(({ timings }) => timings)
}

async function showFailure(ui: BenchUi, task: Task, source: string): Promise<void> {
  await ui.openTask(task)
  // An older baseline grades a save only in its watch mode.
  if (!ui.terminal.screen().join('\n').includes('save to grade'))
    await ui.terminal.pressAndWait(`:watch${keys.enter}`, 'Watch mode is on')
  await saveAndGrade(ui, task, source)
}

/** A build error is the quickest way to leave no failing run on display. */
async function clearFailure({ terminal, workspace }: BenchUi, task: Task): Promise<void> {
  writeFileSync(taskFilePath(workspace, task), '(')
  await terminal.waitForText('Unexpected end of file')
  await terminal.pressAndWait('g', /^(?!.*(\[Why\]|grading)).*Unexpected end of file/s)
}

async function returnToTrack({ terminal }: BenchUi): Promise<void> {
  await terminal.pressAndWait(keys.esc, /^(?!.*\[Why\])/s)
  await terminal.pressAndWait(keys.esc, 'task found')
  await terminal.pressAndWait(keys.esc, /^(?!.*task found)/s)
}

const saveAndGrade = ({ workspace }: BenchUi, task: Task, source: string) =>
  saveAndWait(workspace, task, () => writeFileSync(taskFilePath(workspace, task), source))

async function timeSave(ui: BenchUi, task: Task, source: string): Promise<Timing> {
  const { terminal } = ui
  // Quicker saves count as typing. The random part keeps saves from synchronizing with the watcher's polls.
  await sleep(typingPauseMs + Math.random() * 100)
  const savedAt = performance.now()
  let drawnAt = savedAt
  const unsubscribe = terminal.onFrame(() => {
    drawnAt = performance.now()
  })
  await saveAndGrade(ui, task, source)
  await terminal.waitForFrame(({ lines }) => drawnAt > savedAt && finishedWhy.test(lines.join('\n')))
  while (performance.now() - drawnAt < stillMs) await sleep(50)
  unsubscribe()
  return { ms: drawnAt - savedAt, hasCode: codeLine.test(terminal.screen().join('\n')) }
}
