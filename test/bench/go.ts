import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { loadTrack } from '../../lib/course/track/load.ts'
import type { Task } from '../../lib/course/track/task.ts'
import { taskFilePath } from '../../lib/course/workspace/workspace.ts'
import { bundleProgram } from '../../lib/runtime/kinds/bundle.ts'
import { readProgram } from '../support/program-files.ts'
import { startInTerminal, type Terminal } from '../tui/harness/terminal.ts'
import { formatSeconds, formatTarget, print } from './measure.ts'
import { meterProcessTree } from './meter.ts'
import { startUi } from './ui.ts'

const targetMs = 60_000
/** Far above the target, so that a slow machine gets a figure too. */
const maxWaitMs = 15 * 60_000

const correct = readProgram('heavy/4.1-window.go')
/** The buggy program fails late in the grading, in a long run that is hard to shrink. */
const programs = [
  { verdict: 'passed', source: correct },
  { verdict: 'failed', source: correct.replace('math.MaxInt', 'math.MaxUint8') },
]

type Program = (typeof programs)[number]
type Timing = { verdictMs: number; reportMs: number; cpuMs: number }

/** Times a passing and a failing Go program for 4.1, in a terminal. It needs Go, and downloads a module. */
export async function benchGo(root: string): Promise<void> {
  const task = loadTrack(root).tasks.find(({ number }) => number === '4.1') as Task
  const routes = { 'grade --file': timeGrade, 'a save in the UI': timeSave }
  for (const program of programs)
    for (const [route, time] of Object.entries(routes)) {
      const { verdictMs, reportMs, cpuMs } = await time(root, task, program)
      const name = `${program.verdict}, ${route}`
      print(`${name}: verdict`, formatSeconds(verdictMs))
      print(`${name}: report`, formatSeconds(reportMs), formatTarget(reportMs <= targetMs, '60 s'))
      print(`${name}: CPU`, formatSeconds(cpuMs))
    }
}

async function timeGrade(root: string, task: Task, { verdict, source }: Program): Promise<Timing> {
  using temp = mkdtempDisposableSync(path.join(tmpdir(), 'bench-'))
  for (const name of ['go.mod', 'go.sum'])
    writeFileSync(path.join(temp.path, name), readProgram(`heavy/${name}`))
  writeFileSync(path.join(temp.path, 'main.go'), source)
  await fillBuildCache(path.join(temp.path, 'main.go'))
  const args = [path.join(root, 'dist/workbench.js'), 'grade', task.number, '--file', 'main.go']
  const terminal = startInTerminal(process.execPath, args, { columns: 120, rows: 40 }, {}, temp.path)
  return await timeGrading(
    terminal,
    verdict,
    () => /Verdict: ([\w ]+)\./.exec(terminal.output())?.[1],
    () => terminal.exited,
  )
}

async function timeSave(root: string, task: Task, { verdict, source }: Program): Promise<Timing> {
  const ui = await startUi(root, ['start', task.number, '--lang', 'go'], task.title)
  const file = taskFilePath(ui.workspace, task, 'go')
  const getTitleRow = () => ui.terminal.frames.at(-1)?.lines[0] ?? ''
  try {
    await fillBuildCache(file)
    writeFileSync(file, source)
    return await timeGrading(
      ui.terminal,
      verdict,
      () => /\b(passed|failed)\b/.exec(getTitleRow())?.[1],
      // The title row has a glyph only once the report is there.
      () => waitFor(ui.terminal, () => /[✓✗]/.exec(getTitleRow())?.[0]),
    )
  } finally {
    await ui.close()
  }
}

/** A first build also downloads the library and compiles Go's own packages, which a learner waits for only once. */
async function fillBuildCache(file: string): Promise<void> {
  const bundled = await bundleProgram(file)
  if (bundled.kind === 'build-error') throw new Error(bundled.error.message)
}

async function timeGrading(
  terminal: Terminal,
  expected: string,
  findVerdict: () => string | undefined,
  waitForReport: () => Promise<unknown>,
): Promise<Timing> {
  const startedAt = performance.now()
  const stopMeter = meterProcessTree(terminal.pid)
  const verdict = await waitFor(terminal, findVerdict)
  if (verdict !== expected) throw new Error(`The verdict was "${verdict}" instead of "${expected}".`)
  const verdictMs = performance.now() - startedAt
  await waitForReport()
  return { verdictMs, reportMs: performance.now() - startedAt, cpuMs: stopMeter().cpuMs }
}

/** The terminal's own waits give up after a minute. */
async function waitFor(terminal: Terminal, find: () => string | undefined): Promise<string> {
  for (const deadline = performance.now() + maxWaitMs; performance.now() < deadline; await sleep(50)) {
    const found = find()
    if (found !== undefined) return found
  }
  throw new Error(`The grading didn't finish. The screen shows:\n${terminal.screen().join('\n')}`)
}
