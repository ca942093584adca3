import { existsSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { pMapIterable } from 'p-map'
import PQueue from 'p-queue'
import { allTasks, loadTrack } from '../../course/track/load.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import { runProgram } from '../../grading/lesson/programs.ts'
import type { PassedPrograms } from '../../rules/grader/lesson.ts'
import { loadGrader } from '../../rules/grader/load-grader.ts'
import { bundleProgram, hashBundle } from '../../runtime/kinds/bundle.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import { toSeededPlan } from '../../simulator/trace/start-times.ts'
import type { ComparisonProgress } from './comparison.ts'
import { findCrdtClient } from './crdt-clients.ts'
import { type BroadcastFigures, measureBroadcastProgram } from './own-broadcasts.ts'
import {
  type CrdtFigures,
  type EscrowFigures,
  measureCrdtProgram,
  measureEscrowProgram,
} from './own-crdts.ts'
import { type OwnProgramProblem, type OwnRunner, ownSeedCount } from './own-runs.ts'

export type OwnProgramRow<Figures> = { task: string; slug: string } & Measurement<Figures>

/** A Go program takes far longer to simulate, so each of its figures is from one run, and `runs` says so. */
type Measurement<Figures> = { result: Figures; runs?: 1 } | { result: null; problem: OwnProgramProblem }

export type OwnComparison = {
  seed: number
  broadcasts: OwnProgramRow<BroadcastFigures>[]
  crdts: OwnProgramRow<CrdtFigures>[]
  escrow: OwnProgramRow<EscrowFigures>[]
}

/** `onProgress` counts programs. */
export type OwnComparisonOptions = {
  seed?: number | undefined
  onProgress?: (progress: ComparisonProgress) => void
}

/** One program alone has too few runs at a time to keep the sandbox busy. */
const concurrentPrograms = 4

/** Measures the current program for each broadcast and CRDT task that the learner has passed. */
export async function compareOwnPrograms(
  passed: PassedPrograms,
  sandbox: ProgramRunner,
  { seed = 1, onProgress }: OwnComparisonOptions = {},
): Promise<OwnComparison> {
  const comparison: OwnComparison = { seed, broadcasts: [], crdts: [], escrow: [] }
  /** A job resolves to a function that adds its row, so that the rows stay in task order. */
  const jobs: (() => Promise<() => void>)[] = []
  for (const task of allTasks(loadTrack())) {
    const program = passed.get(task.number)
    if (program === undefined) continue
    const file = typeof program === 'string' ? program : program.file
    const grader = await loadGrader(findPackageRoot(), task)
    const { contract } = grader
    const addJob = <Figures>(rows: OwnProgramRow<Figures>[], measure: Measure<Figures>) =>
      jobs.push(async () => {
        const outcome =
          typeof file === 'string'
            ? await measureFile(file, `${task.number} ${seed}`, sandbox, measure)
            : fail('other-language')
        return () => rows.push({ task: task.number, slug: task.slug, ...outcome })
      })
    const client = findCrdtClient(grader)
    if ('broadcast' in contract)
      addJob(comparison.broadcasts, (run, runs) => measureBroadcastProgram(run, contract, seed, runs))
    else if (client)
      addJob(comparison.crdts, (run, runs) => measureCrdtProgram({ run, contract, client }, seed, runs))
    else if ('buy' in contract) addJob(comparison.escrow, (run) => measureEscrowProgram(run, contract, seed))
  }
  let finished = 0
  onProgress?.({ finished, total: jobs.length })
  for await (const addRow of pMapIterable(jobs, (job) => job(), { concurrency: concurrentPrograms })) {
    addRow()
    onProgress?.({ finished: ++finished, total: jobs.length })
  }
  return comparison
}

export function listOwnRows({ broadcasts, crdts, escrow }: OwnComparison): OwnProgramRow<unknown>[] {
  return [...broadcasts, ...crdts, ...escrow]
}

type Measure<Figures> = (run: OwnRunner, runs: number) => Promise<Figures | OwnProgramProblem>

/**
 * A runner spends about a second compiling each Go program that it's given. With no more programs than cores, a program's
 * next run finds its own runner free, so each is compiled once.
 */
const goPrograms = new PQueue({ concurrency: availableParallelism() })

/** Runs are deterministic, so the terminal UI measures a program again only after it has changed. */
const knownFigures = new Map<string, unknown>()

const fail = (problem: OwnProgramProblem) => ({ result: null, problem })

/** `planId` identifies the plans that `measure` runs. */
async function measureFile<Figures>(
  file: string,
  planId: string,
  sandbox: ProgramRunner,
  measure: Measure<Figures>,
): Promise<Measurement<Figures>> {
  if (!existsSync(file)) return fail('missing')
  const bundled = await bundleProgram(file)
  if (bundled.kind !== 'built') return fail('build-error')
  const key = `${planId} ${hashBundle(bundled)}`
  if (knownFigures.has(key)) return knownFigures.get(key) as Measurement<Figures>
  let hasStopped = false
  const runOwn: OwnRunner = async (seed, plan) => {
    const run = await runProgram(bundled, toSeededPlan('mine', seed, plan), sandbox)
    if (run?.trace.end.kind === 'finished') return run
    hasStopped = true
    return undefined
  }
  const isGo = bundled.bundle.kind === 'go'
  const result = await (isGo ? goPrograms.add(() => measure(runOwn, 1)) : measure(runOwn, ownSeedCount))
  if (typeof result === 'string') return fail(result as OwnProgramProblem)
  const measurement: Measurement<Figures> = { result, ...(isGo && { runs: 1 }) }
  // A busy machine can stop a run that would finish next time.
  if (!hasStopped) knownFigures.set(key, measurement)
  return measurement
}
