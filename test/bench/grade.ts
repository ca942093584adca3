import { existsSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { sum } from '../../lib/common/collections.ts'
import { loadTrack } from '../../lib/course/track/load.ts'
import { listPrograms, solutionFile } from '../../lib/course/track/solutions.ts'
import type { Task } from '../../lib/course/track/task.ts'
import { formatMs, print, quantile } from './measure.ts'
import { meter } from './meter.ts'

// For a quick run, set BENCH_PAIRS=1 BENCH_MISTAKES=0.
const pairsPerSolution = Number(process.env.BENCH_PAIRS ?? 3)
const mistakesPerTask = Number(process.env.BENCH_MISTAKES ?? 2)

type Timing = { cpuMs: number; wallMs: number; peakBytes: number }
type Pair = { baseline: Timing; own: Timing }

const median = (values: number[]) => quantile(values, 0.5)

/**
 * Times `grade --json` here and in another built checkout, each on its own solutions and mistakes. They take turns, so that
 * machine load affects both. A pass includes its debrief, and a failure its shrinking.
 */
export async function benchGrade(root: string, baselineRoot: string): Promise<void> {
  const toBaseline = (file: string) => path.join(baselineRoot, path.relative(root, file))
  const timePair = async (task: Task, file: string, exitCode: number): Promise<Pair> => ({
    baseline: await timeGrading(baselineRoot, task, toBaseline(file), exitCode),
    own: await timeGrading(root, task, file, exitCode),
  })
  const solutions: Pair[] = []
  const mistakes: Pair[] = []
  print('grade --json', 'CPU, baseline → here')
  for (const task of loadTrack(root).tasks) {
    const pairs: Pair[] = []
    while (pairs.length < pairsPerSolution) pairs.push(await timePair(task, solutionFile(task), 0))
    const typical = combine(pairs, median)
    solutions.push(typical)
    printPair(task.number, typical)
    const shared = listPrograms(task, 'mistakes').filter((file) => existsSync(toBaseline(file)))
    for (const file of shared.slice(0, mistakesPerTask)) mistakes.push(await timePair(task, file, 1))
  }
  printPair('all solutions', combine(solutions, sum))
  if (mistakes.length > 0) printPair(`median of ${mistakes.length} mistakes`, combine(mistakes, median))
}

function combine(pairs: Pair[], reduce: (values: number[]) => number): Pair {
  const combineSide = (side: keyof Pair): Timing => ({
    cpuMs: reduce(pairs.map((pair) => pair[side].cpuMs)),
    wallMs: reduce(pairs.map((pair) => pair[side].wallMs)),
    peakBytes: reduce(pairs.map((pair) => pair[side].peakBytes)),
  })
  return { baseline: combineSide('baseline'), own: combineSide('own') }
}

function printPair(label: string, { baseline, own }: Pair): void {
  const formatRatio = (key: keyof Timing) => `${(own[key] / baseline[key]).toFixed(2)}×`
  const ratios = `${formatRatio('cpuMs')} CPU, ${formatRatio('wallMs')} elapsed, ${formatRatio('peakBytes')} memory`
  print(label, `${baseline.cpuMs.toFixed(0)} → ${formatMs(own.cpuMs)}`, ratios)
}

async function timeGrading(root: string, task: Task, file: string, exitCode: number): Promise<Timing> {
  const args = [path.join(root, 'dist/workbench.js'), 'grade', task.number, '--file', file, '--json']
  const result = await meter(process.execPath, args, { cwd: tmpdir() })
  if (result.status !== exitCode) throw new Error(`node ${args.join(' ')} exited with code ${result.status}.`)
  return result
}
