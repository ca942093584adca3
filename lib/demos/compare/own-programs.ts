import { existsSync } from 'node:fs'
import { pMapIterable } from 'p-map'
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
import type { OwnProgramProblem, OwnRunner } from './own-runs.ts'

export type OwnProgramRow<Figures> = { task: string; slug: string } & (
  | { result: Figures }
  | { result: null; problem: OwnProgramProblem }
)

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
      addJob(comparison.broadcasts, (run) => measureBroadcastProgram(run, contract, seed))
    else if (client) addJob(comparison.crdts, (run) => measureCrdtProgram({ run, contract, client }, seed))
    else if ('buy' in contract) addJob(comparison.escrow, (run) => measureEscrowProgram(run, contract, seed))
  }
  let finished = 0
  for await (const addRow of pMapIterable(jobs, (job) => job(), { concurrency: concurrentPrograms })) {
    addRow()
    onProgress?.({ finished: ++finished, total: jobs.length })
  }
  return comparison
}

export function listOwnRows({ broadcasts, crdts, escrow }: OwnComparison): OwnProgramRow<unknown>[] {
  return [...broadcasts, ...crdts, ...escrow]
}

type Measure<Figures> = (run: OwnRunner) => Promise<Figures | OwnProgramProblem>

/** Runs are deterministic, so the terminal UI measures a program again only after it has changed. */
const knownFigures = new Map<string, unknown>()

const fail = (problem: OwnProgramProblem) => ({ result: null, problem })

/** `planId` identifies the plans that `measure` runs. */
async function measureFile<Figures>(
  file: string,
  planId: string,
  sandbox: ProgramRunner,
  measure: Measure<Figures>,
) {
  if (!existsSync(file)) return fail('missing')
  const bundled = await bundleProgram(file)
  if (bundled.kind !== 'built') return fail('build-error')
  const key = `${planId} ${hashBundle(bundled)}`
  if (knownFigures.has(key)) return { result: knownFigures.get(key) as Figures }
  let hasStopped = false
  const result = await measure(async (seed, plan) => {
    const run = await runProgram(bundled, toSeededPlan('mine', seed, plan), sandbox)
    if (run?.trace.end.kind === 'finished') return run
    hasStopped = true
    return undefined
  })
  if (typeof result === 'string') return fail(result as OwnProgramProblem)
  // A busy machine can stop a run that would finish next time.
  if (!hasStopped) knownFigures.set(key, result)
  return { result }
}
