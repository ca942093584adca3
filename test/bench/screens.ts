import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { loadTrack } from '../../lib/course/track/load.ts'
import { requireTask } from '../../lib/course/track/resolve-task.ts'
import { listPrograms, solutionFile } from '../../lib/course/track/solutions.ts'
import { readAttempts } from '../../lib/course/workspace/record.ts'
import { taskFilePath } from '../../lib/course/workspace/workspace.ts'
import { startInTerminal, type Terminal } from '../ui/terminal/harness/terminal.ts'
import { runNode } from './commands.ts'
import { bestWallTime, print } from './measure.ts'
import { cpuMs, mainThreadMs, processTree, residentMb } from './proc.ts'

const [down, right, left] = ['\u001b[B', '\u001b[C', '\u001b[D']
const keyRepeatMs = 33
const verdictPattern = /^.*(✓ passed|✗ \d+ checks? failed)/

/** Measures the terminal UI's latency and CPU cost per keypress. */
export async function benchScreens(root: string): Promise<void> {
  await benchStartup(root)
  for (const task of ['1.1', '2.5', '4.4']) await benchKeypresses(root, task)
  await benchExplanation(root, '1.1', 'never-forwards')
  await benchExplanation(root, '3.2', 'fallback-stops-at-children')
  await benchExplanation(root, '4.4', 'arrival-order-wins')
}

/** Tracks memory in watch mode over 500 saves, cycling through the programs of task 1.1. */
export async function benchMemory(root: string): Promise<void> {
  const { terminal, task, workspace, save, end } = await openTask(root, '1.1')
  const programs = [...listPrograms(task, 'mistakes'), solutionFile(task)]
  terminal.press('w')
  await sleep(1000)
  let samples: { own: number; all: number }[] = []
  for (let graded = 1; graded <= 500; graded++) {
    save(programs[graded % programs.length] as string)
    while (readAttempts(workspace, task.number).length < graded) await sleep(100)
    samples.push({ own: residentMb([terminal.pid]), all: residentMb(processTree(terminal.pid)) })
    if (graded % 50 !== 0) continue
    const [own, all] = (['own', 'all'] as const).map((field) =>
      quantile(
        samples.map((sample) => sample[field]),
        0.5,
      ),
    )
    print(`memory, median of gradings ${graded - 49} to ${graded}`, `${own} MB`, `${all} MB with its runners`)
    samples = []
  }
  await end()
}

async function benchStartup(root: string): Promise<void> {
  const folder = mkdtempSync(path.join(tmpdir(), 'bench-'))
  let [baselineMs, firstFrameMs] = [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY]
  let firstKeyMs = Number.POSITIVE_INFINITY
  for (let round = 0; round < 7; round++) {
    baselineMs = Math.min(baselineMs, await bestWallTime(1, () => runNode(['-e', '0'])))
    const startedAt = performance.now()
    const terminal = await start(root, folder)
    firstFrameMs = Math.min(firstFrameMs, performance.now() - startedAt)
    terminal.press('?')
    await terminal.shows(/^Keys/)
    firstKeyMs = Math.min(firstKeyMs, performance.now() - startedAt)
    terminal.press('q')
    await terminal.exited
  }
  print(
    'start, to the first frame',
    `${firstFrameMs.toFixed(0)} ms`,
    `${(firstFrameMs / baselineMs).toFixed(1)} × node -e 0`,
  )
  print(
    'start, to the first key response',
    `${firstKeyMs.toFixed(0)} ms`,
    `${(firstKeyMs / baselineMs).toFixed(1)} × node -e 0`,
  )
  rmSync(folder, { recursive: true })
}

/** A keypress costs all main-thread CPU time until the screen updates, including background grading. */
async function benchKeypresses(root: string, number: string): Promise<void> {
  const { terminal, task, workspace, save, end } = await openTask(root, number)
  terminal.press('\t')
  await benchKeyRepeat(terminal, `${number} 40 held arrows, in the task's text`, Array(40).fill(down))
  save(solutionFile(task))
  const costs: number[] = []
  for (let graded = 0; costs.length < 30; graded++) {
    terminal.press('g')
    while (readAttempts(workspace, number).length === graded) {
      for (const expected of [/^Keys/, /^\d/]) {
        await sleep(100)
        const before = mainThreadMs(terminal.pid)
        terminal.press('?')
        await terminal.shows(expected)
        costs.push(mainThreadMs(terminal.pid) - before)
      }
    }
  }
  const [median, p90, worst] = [0.5, 0.9, 1].map((fraction) => quantile(costs, fraction).toFixed(0))
  print(
    `${number} a key while grading, median of ${costs.length}`,
    `${median} ms of CPU`,
    `90 %: ${p90}, worst: ${worst}`,
  )
  await terminal.shows(verdictPattern)
  // Alternate directions so that playback never reaches the end of a short run.
  const steps = Array.from({ length: 40 }, (_, index) => (index % 10 < 5 ? right : left))
  await benchKeyRepeat(terminal, `${number} 40 held arrows, on the run screen`, steps)
  await end()
}

/** Measures the time from the end of a failing run until its explanation appears. */
async function benchExplanation(root: string, number: string, mistake: string): Promise<void> {
  const { terminal, task, folder, save, end } = await openTask(root, number, logRuns)
  save(listPrograms(task, 'mistakes').find((file) => file.includes(mistake)) as string)
  const pressedAt = Date.now()
  terminal.press('g')
  await terminal.shows(/▸ \d /)
  const shownAt = Date.now()
  const run = /\S+, seed \d+/.exec(terminal.screen().join('\n'))?.[0]
  const endedAt = new RegExp(`^${run} (\\d+)`, 'm').exec(
    readFileSync(path.join(folder, 'runs.log'), 'utf8'),
  )?.[1]
  print(
    `${number} from failing run to explanation`,
    `${shownAt - Number(endedAt)} ms`,
    `${shownAt - pressedAt} ms after g`,
  )
  await end()
}

const logRuns = `require('node:diagnostics_channel').subscribe('gossip-workbench:run-ended', ({ scenario, seed }) =>
  require('node:fs').appendFileSync('runs.log', scenario + ', seed ' + seed + ' ' + Date.now() + '\\n'))`

async function start(root: string, folder: string, flags: string[] = []): Promise<Terminal> {
  const args = [...flags, path.join(root, 'dist/workbench.js'), 'start']
  const terminal = startInTerminal(process.execPath, args, { columns: 120, rows: 40 }, {}, folder)
  await terminal.shows(/\d+ of \d+ passed/)
  return terminal
}

/** A new workspace with this task open. `preload` is a script that runs in the workbench's process first. */
async function openTask(root: string, number: string, preload = '') {
  const folder = mkdtempSync(path.join(tmpdir(), 'bench-'))
  writeFileSync(path.join(folder, 'preload.cjs'), preload)
  const terminal = await start(root, folder, ['--require', './preload.cjs'])
  const task = requireTask(loadTrack(root), number, folder)
  const workspace = { folder: path.join(folder, 'gossip-workspace') }
  terminal.press('/', number, '\r')
  await terminal.shows('What is graded')
  // Simulate the minimum time spent reading the task.
  await sleep(1000)
  return {
    terminal,
    task,
    workspace,
    folder,
    save: (program: string) => copyFileSync(program, taskFilePath(workspace, task)),
    async end() {
      terminal.press('q')
      await terminal.exited
      rmSync(folder, { recursive: true })
    },
  }
}

async function benchKeyRepeat(terminal: Terminal, name: string, arrows: string[]): Promise<void> {
  await sleep(300)
  const [cpu, frames, written] = [cpuMs(terminal.pid), terminal.frames.length, terminal.output().length]
  for (const arrow of arrows) {
    terminal.press(arrow)
    await sleep(keyRepeatMs)
  }
  await sleep(300)
  const kilobytes = Math.round(Buffer.byteLength(terminal.output().slice(written)) / 1000)
  print(
    name,
    `${cpuMs(terminal.pid) - cpu} ms of CPU`,
    `${terminal.frames.length - frames} frames, ${kilobytes} kB`,
  )
}

function quantile(values: number[], fraction: number): number {
  return values.toSorted((a, b) => a - b)[Math.ceil(fraction * values.length) - 1] ?? Number.NaN
}
