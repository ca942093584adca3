import { copyFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { loadTrack } from '../../lib/course/track/load.ts'
import { requireTask } from '../../lib/course/track/resolve-task.ts'
import { listPrograms, solutionFile } from '../../lib/course/track/solutions.ts'
import { taskFilePath } from '../../lib/course/workspace/workspace.ts'
import { readProcessUsage, readTreeUsage } from '../../lib/runtime/process/process-tree.ts'
import type { Terminal } from '../tui/harness/terminal.ts'
import { formatMs, formatTarget, print, quantile } from './measure.ts'
import { saveAndWait, startUi } from './ui.ts'

// For a quick run, set BENCH_KEYS=10.
const keyCount = Number(process.env.BENCH_KEYS ?? 100)
const gradingCount = Number(process.env.BENCH_GRADINGS ?? 500)

const maxKeyMs = 100
const maxGrowthMb = 100

const gradingStatus = /^.* grading( +\d+\/\d+)?\n/
const passedStatus = /^.*✓ passed/

/**
 * Measures how soon a key is answered while 2.5 is graded. It opens and closes the help, which works in every phase of
 * grading and redraws the whole screen. Times are wall-clock, so use a quiet machine.
 */
export async function benchScreens(root: string): Promise<void> {
  const { terminal, close } = await openTask(root, '2.5')
  const latencies: number[] = []
  const isGrading = () => !passedStatus.test(terminal.frames.at(-1)?.lines.join('\n') ?? '')
  while (latencies.length < keyCount) {
    await timeKey(terminal, 'g', gradingStatus)
    while (isGrading()) {
      // Random pauses keep the keys from synchronizing with the frame timer.
      await sleep(Math.random() * 100)
      if (!isGrading()) break
      latencies.push(await timeKey(terminal, '?', /^ Keys.*Quit/s))
      await sleep(Math.random() * 100)
      const closeMs = await timeKey(terminal, 'q', /^ \d.*(│ \S|Next|protocol)/s)
      // The help hides the status. If grading ended meanwhile, keep only a slow sample, so that stalls aren't missed.
      if (isGrading() || closeMs > maxKeyMs) latencies.push(closeMs)
    }
    await terminal.waitForText(passedStatus)
  }
  await close()
  const p95 = quantile(latencies, 0.95)
  print(
    `key latency at 120×40 while 2.5 is graded, p95 of ${latencies.length}`,
    formatMs(p95),
    `${formatTarget(p95 <= maxKeyMs, `≤ ${maxKeyMs} ms`)}; median ${formatMs(quantile(latencies, 0.5))}, max ${formatMs(quantile(latencies, 1))}`,
  )
}

/** Measures growth from the first grading to the last, cycling through the programs of task 1.1. */
export async function benchMemory(root: string): Promise<void> {
  const { terminal, task, workspace, save, close } = await openTask(root, '1.1')
  const programs = [...listPrograms(task, 'mistakes'), solutionFile(task)]
  const samples = { UI: [] as number[], 'UI and runners': [] as number[] }
  for (let index = 0; index < gradingCount; index++) {
    await saveAndWait(workspace, task, () => save(programs[index % programs.length] as string))
    samples.UI.push(toMb(readProcessUsage(terminal.pid)))
    samples['UI and runners'].push(toMb(readTreeUsage(terminal.pid)))
  }
  // Memory depends on the program and on garbage collection, so compare medians over one cycle of programs.
  const windowSize = Math.min(programs.length, Math.ceil(gradingCount / 2))
  for (const [name, values] of Object.entries(samples)) {
    const medianAt = (fraction: number) => {
      const start = Math.round(fraction * (values.length - windowSize))
      return quantile(values.slice(start, start + windowSize), 0.5)
    }
    const growth = medianAt(1) - medianAt(0)
    const trend = [0, 0.25, 0.5, 0.75, 1].map(medianAt).join(' → ')
    print(
      `memory growth over ${gradingCount} gradings, ${name}`,
      `${growth} MB`,
      `${formatTarget(growth < maxGrowthMb, `< ${maxGrowthMb} MB`)}; ${trend} MB`,
    )
  }
  await close()
}

const toMb = (usage: { residentBytes: number } | undefined) =>
  Math.round((usage?.residentBytes ?? 0) / 2 ** 20)

/** The time from a key press to the first complete frame that matches. */
async function timeKey(terminal: Terminal, key: string, expected: RegExp): Promise<number> {
  const startedAt = performance.now()
  terminal.press(key)
  await terminal.waitForText(expected)
  return performance.now() - startedAt
}

/** Opens the task in a new workspace that contains its solution. */
async function openTask(root: string, number: string) {
  const ui = await startUi(root)
  const task = requireTask(loadTrack(root), number, root)
  const save = (program: string) => copyFileSync(program, taskFilePath(ui.workspace, task))
  save(solutionFile(task))
  await ui.openTask(task)
  // Simulate the minimum time spent reading the task.
  await sleep(1000)
  return { ...ui, task, save }
}
