// Wall-clock times until a failure is on the screen, here and in another built checkout. Use a quiet machine.
import { copyFileSync, mkdtempDisposableSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { loadTrack } from '../../lib/course/track/load.ts'
import { listPrograms } from '../../lib/course/track/solutions.ts'
import type { Task } from '../../lib/course/track/task.ts'
import { taskFilePath } from '../../lib/course/workspace/workspace.ts'
import { locateProgram } from '../support/program-files.ts'
import { keys } from '../tui/harness/keys.ts'
import { startInTerminal } from '../tui/harness/terminal.ts'
import { formatMs, print, quantile } from './measure.ts'
import { startUi } from './ui.ts'

// For a quick run, set BENCH_PAIRS=1 BENCH_TASKS=1.5,2.5.
const selectedTasks = process.env.BENCH_TASKS?.split(',')
const pairsPerCase = Number(process.env.BENCH_PAIRS ?? 3)
const latencyText = /The time to reach every node was \d+ ms/

type Pair = { baseline: number; own: number }

/** Times `grade` in a terminal on each task's first mistake, from its start to the first failure that it shows. */
export async function benchFirstFailure(root: string, baselineRoot: string): Promise<void> {
  print('grade to first failure', 'baseline → here')
  const pairs: Pair[] = []
  for (const task of loadTrack(root).tasks.filter(({ number }) => selectedTasks?.includes(number) ?? true)) {
    const [file] = listPrograms(task, 'mistakes') as [string]
    const pair = await compare(root, baselineRoot, (checkout) => timeGrade(checkout, task, file, /^✗/m))
    printPair(`${task.number} ${path.parse(file).name}`, pair)
    pairs.push(pair)
  }
  printPair('median', getMedians(pairs))
}

/** Times a 2.5 that is only too slow, until its latency is shown. */
export async function benchTuning(root: string, baselineRoot: string): Promise<void> {
  const task = loadTrack(root).tasks.find(({ number }) => number === '2.5') as Task
  using folder = mkdtempDisposableSync(path.join(tmpdir(), 'bench-'))
  const file = path.join(folder.path, 'too-slow.ts')
  copyFileSync(locateProgram('2.5-too-slow'), file)
  const cases: Record<string, (checkout: string) => Promise<number>> = {
    'a first save in the UI': (checkout) => timeSave(checkout, task, file),
    'grade in a terminal': (checkout) => timeGrade(checkout, task, file, latencyText),
    'grade in a pipe': (checkout) => timeGrade(checkout, task, file, latencyText, '2>&1 | cat'),
  }
  print('2.5-too-slow shows its latency', 'baseline → here')
  for (const [name, time] of Object.entries(cases)) printPair(name, await compare(root, baselineRoot, time))
}

async function timeGrade(
  checkout: string,
  task: Task,
  file: string,
  expected: RegExp,
  redirect = '',
): Promise<number> {
  const args = [path.join(checkout, 'dist/workbench.js'), 'grade', task.number, '--file', file]
  const shellArgs = ['-c', `exec "$0" "$@" ${redirect}`, process.execPath, ...args]
  const startedAt = performance.now()
  const terminal = startInTerminal('sh', shellArgs, { columns: 80, rows: 60 }, {}, tmpdir())
  await terminal.waitForText(expected)
  const elapsedMs = performance.now() - startedAt
  terminal.press(keys.ctrlC)
  await terminal.exited
  return elapsedMs
}

async function timeSave(checkout: string, task: Task, file: string): Promise<number> {
  const ui = await startUi(checkout)
  await ui.openTask(task)
  const savedAt = performance.now()
  copyFileSync(file, taskFilePath(ui.workspace, task))
  await ui.terminal.waitForText(latencyText)
  const elapsedMs = performance.now() - savedAt
  await ui.close()
  return elapsedMs
}

/** The checkouts take turns, so that machine load affects both. */
async function compare(root: string, baselineRoot: string, time: (checkout: string) => Promise<number>) {
  const pairs: Pair[] = []
  while (pairs.length < pairsPerCase)
    pairs.push({ baseline: await time(baselineRoot), own: await time(root) })
  return getMedians(pairs)
}

function getMedians(pairs: Pair[]): Pair {
  const listTimes = (side: keyof Pair) => pairs.map((pair) => pair[side])
  return { baseline: quantile(listTimes('baseline'), 0.5), own: quantile(listTimes('own'), 0.5) }
}

function printPair(label: string, { baseline, own }: Pair): void {
  print(label, `${baseline.toFixed(0)} → ${formatMs(own)}`, `${(own / baseline).toFixed(2)}×`)
}
