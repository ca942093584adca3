import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { transformSync } from 'esbuild'
import { formatBytes, formatNumber } from '../../lib/common/format.ts'
import { resolveTask } from '../../lib/course/track/resolve-task.ts'
import { gradeRuns } from '../../lib/grading/grade/grade.ts'
import type { Report } from '../../lib/report/report.ts'
import { loadGrader } from '../../lib/rules/grader/load-grader.ts'
import { type PlannedRun, planRuns } from '../../lib/rules/grader/planned-runs.ts'
import { readTreeUsage } from '../../lib/runtime/process/process-tree.ts'
import { Sandbox } from '../../lib/runtime/sandbox/sandbox.ts'
import { readProgram } from '../support/program-files.ts'
import { runBare } from './floor.ts'
import { formatSeconds, formatTarget, print } from './measure.ts'
import { meter } from './meter.ts'

/** `floors` is a multiple of the bare event loop's CPU time. */
type Target = { floors?: number; seconds?: number; mb?: number }

const programs: { name: string; file: string; target: Target }[] = [
  { name: '2.5-over-budget', file: 'node.ts', target: { floors: 4, mb: 550 } },
  { name: '2.5-over-budget-rotated', file: 'node.ts', target: { floors: 8, mb: 650 } },
  { name: '2.5-within-budget', file: 'node.ts', target: {} },
  { name: '4.4-siblings-multiply', file: 'node.ts', target: {} },
  { name: '1.5-error-ping-pong.cjs', file: 'node.cjs', target: { seconds: 20 } },
  { name: '1.1-periodic-gossip.go', file: 'main.go', target: { seconds: 20 } },
]

/** Prints the CPU time and peak memory of grading each of the heavy test programs. The last one needs Go, and downloads a module. */
export async function benchHeavy(root: string): Promise<void> {
  await inTempFolder(async (folder) => {
    for (const name of ['go.mod', 'go.sum'])
      writeFileSync(path.join(folder, name), readProgram(`heavy/${name}`))
    const floorMs = await measureFloor(root, folder)
    print('floor: the load run of 2.5 on a bare event loop', formatSeconds(floorMs))
    for (const { name, file, target } of programs) {
      writeFileSync(path.join(folder, file), readProgram(`heavy/${name}`))
      const { report, cpuMs, mb } = await meterGrading(root, folder, name.slice(0, 3), file)
      const { floors, seconds } = target
      const cpuResult = floors
        ? `${(cpuMs / floorMs).toFixed(1)}× ${formatTarget(cpuMs <= floors * floorMs, `${floors}×`)}`
        : seconds && formatTarget(cpuMs <= 1000 * seconds, `${seconds} s`)
      print(`${name}: ${report.verdict}, CPU`, formatSeconds(cpuMs), cpuResult || '')
      print(
        `${name}: peak RSS`,
        `${mb} MB`,
        target.mb ? formatTarget(mb <= target.mb, `${target.mb} MB`) : '',
      )
    }
  })
}

/** Prints the cost of one run against its number of messages: full-state gossip on 25 nodes, for 2.5's load. */
export async function benchMessages(root: string): Promise<void> {
  await inTempFolder(async (folder) => {
    const { task, grader, run } = await planLoad(root)
    const file = path.join(folder, 'node.ts')
    // In ascending order, so that an earlier run's memory doesn't inflate a later one's.
    for (const fanout of [1, 2, 4, 6]) {
      writeFileSync(file, readProgram('heavy/2.5-over-budget').replace('fanout = 6', `fanout = ${fanout}`))
      const before = readTreeUsage(process.pid)
      const sandbox = new Sandbox(path.join(root, 'dist'), 1)
      const { report } = await gradeRuns({ task, grader, file, seed: 1, sandbox, now: () => 0 }, [run])
      const after = readTreeUsage(process.pid)
      sandbox.close()
      const { serverMessages = 0, serverBytes = 0 } = report.metrics
      const cpuMs = after.cpuMs - before.cpuMs
      const details = `${((1000 * cpuMs) / serverMessages).toFixed(0)} µs each, RSS ${Math.round(after.residentBytes / 2 ** 20)} MB`
      print(
        `${formatNumber(serverMessages)} messages, ${formatBytes(serverBytes)}`,
        formatSeconds(cpuMs),
        details,
      )
    }
  })
}

async function planLoad(root: string) {
  const task = resolveTask('2.5', { cwd: root })
  const grader = await loadGrader(root, task)
  return {
    task,
    grader,
    run: planRuns(grader, 1).find(({ scenario }) => scenario.name === 'load') as PlannedRun,
  }
}

async function measureFloor(root: string, folder: string): Promise<number> {
  const file = path.join(folder, 'floor.mjs')
  writeFileSync(file, transformSync(readProgram('heavy/2.5-over-budget'), { loader: 'ts' }).code)
  const { default: main } = await import(pathToFileURL(file).href)
  const { plan } = (await planLoad(root)).run
  const before = process.cpuUsage()
  runBare(main, plan)
  const { user, system } = process.cpuUsage(before)
  return (user + system) / 1000
}

async function meterGrading(root: string, cwd: string, task: string, file: string) {
  const env = { ...process.env, WORKBENCH_PROGRESS_SECONDS: '0' }
  const command = [path.join(root, 'dist/workbench.js'), 'grade', task, '--file', file, '--json']
  const { stdout, cpuMs, peakBytes } = await meter(process.execPath, command, { cwd, env })
  return { report: JSON.parse(stdout).reports[0] as Report, cpuMs, mb: Math.round(peakBytes / 2 ** 20) }
}

async function inTempFolder(use: (folder: string) => Promise<void>): Promise<void> {
  using folder = mkdtempDisposableSync(path.join(tmpdir(), 'bench-'))
  await use(folder.path)
}
