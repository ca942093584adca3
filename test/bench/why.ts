import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { loadTrack } from '../../lib/course/track/load.ts'
import { listPrograms } from '../../lib/course/track/solutions.ts'
import type { Task } from '../../lib/course/track/task.ts'
import { taskFilePath } from '../../lib/course/workspace/workspace.ts'
import { typingPauseMs } from '../../lib/tui/kit/store/watch-saves.ts'
import { keys } from '../tui/harness/keys.ts'
import { formatMs, print, quantile } from './measure.ts'
import { type BenchUi, saveAndWait, startUi } from './ui.ts'

// For a quick run, set BENCH_TASKS=1.5,2.5.
const selectedTasks = process.env.BENCH_TASKS?.split(',')

/** Code may be added to an explanation later, so a screen counts as finished once it stays the same for this long. */
const stillMs = 300
const finishedWhy = /^(?!.*(grading|shrinking)).*\n.*\[Why\]/
const codeLine = /^[│ >]*\d+(▌| \|)/m

/** A save that repeats the failure on display takes another path: that run goes first, and the table isn't played. */
const cases = ['new failure', 'same failure'] as const
type Timing = { ms: number; hasCode: boolean }
type TaskTimings = Record<(typeof cases)[number], Timing>

/**
 * Times each task's first mistake in a warm UI, from writing the file to the last frame of its Why. Another built checkout
 * gets the same programs, and the two take turns. Times are wall-clock, so use a quiet machine.
 */
export async function benchWhy(root: string, baselineRoot: string | undefined): Promise<void> {
  const sides: { ui: BenchUi; timings: TaskTimings[] }[] = []
  for (const checkout of baselineRoot ? [baselineRoot, root] : [root])
    sides.push({ ui: await startUi(checkout), timings: [] })
  print('save to Why', baselineRoot ? 'baseline → here' : '')
  const tasks = loadTrack(root).tasks.filter(({ number }) => selectedTasks?.includes(number) ?? true)
  for (const [index, task] of tasks.entries()) {
    const [mistake] = listPrograms(task, 'mistakes') as [string]
    for (const { ui, timings } of index % 2 === 0 ? sides : sides.toReversed())
      timings.push(await timeTask(ui, task, readFileSync(mistake, 'utf8')))
    for (const name of cases) {
      const row = sides.map(({ timings }) => (timings[index] as TaskTimings)[name])
      const note = row.every(({ hasCode }) => hasCode)
        ? ''
        : `code shown: ${row.map(({ hasCode }) => hasCode).join(' → ')}`
      printTimes(
        `${task.number} ${path.parse(mistake).name}, ${name}`,
        row.map(({ ms }) => ms),
        note,
      )
    }
  }
  for (const name of cases) {
    const times = sides.map(({ timings }) => timings.map((timing) => timing[name].ms))
    printTimes(
      `median, ${name}`,
      times.map((values) => quantile(values, 0.5)),
    )
  }
  for (const { ui } of sides) await ui.close()
}

function printTimes(label: string, times: number[], note = ''): void {
  const [before, after] = times
  const ratio = before && after ? `${(after / before).toFixed(2)}×` : ''
  print(label, times.map(formatMs).join(' → '), `${ratio} ${note}`.trim())
}

/** Each save changes the code, so that nothing about the last program can be reused. */
async function timeTask(ui: BenchUi, task: Task, source: string): Promise<TaskTimings> {
  const { terminal } = ui
  const edit = (count: number) => `${source}\nexport const save = ${count}\n`
  await ui.openTask(task)
  // An older baseline grades a save only in its watch mode.
  if (!terminal.screen().join('\n').includes('save to grade'))
    await terminal.pressAndWait(`:watch${keys.enter}`, 'Watch mode is on')
  await saveAndGrade(ui, task, edit(0))
  const same = await timeSave(ui, task, edit(1))
  // A build error is the quickest way to leave no failing run on display.
  writeFileSync(taskFilePath(ui.workspace, task), '(')
  await terminal.waitForText('Unexpected end of file')
  await terminal.pressAndWait('g', /^(?!.*(\[Why\]|grading)).*Unexpected end of file/s)
  const fresh = await timeSave(ui, task, edit(2))
  await terminal.pressAndWait(keys.esc, /^(?!.*\[Why\])/s)
  await terminal.pressAndWait(keys.esc, 'task found')
  await terminal.pressAndWait(keys.esc, /^(?!.*task found)/s)
  return { 'new failure': fresh, 'same failure': same }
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
