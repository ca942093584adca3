import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import Papa from 'papaparse'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { solutionFile } from '../../../lib/course/track/solutions.ts'
import type { Task } from '../../../lib/course/track/task.ts'
import { evaluateRun, findMissedGoal } from '../../../lib/grading/evaluate/evaluate.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import type { Grader } from '../../../lib/rules/grader/grader.ts'
import { loadGrader } from '../../../lib/rules/grader/load-grader.ts'
import { planRuns } from '../../../lib/rules/grader/planned-runs.ts'
import { bundleProgram } from '../../../lib/runtime/build/bundle.ts'
import type { ProgramRunner } from '../../../lib/runtime/sandbox/sandbox.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { listMutants } from './mutate.ts'

/** `why` is a reviewer's reason that the mutant may pass. */
type Survivor = { task: string; code: string; edit: string; why: string }

const root = findPackageRoot()
const listFile = path.join(root, 'test/mutants/survivors.csv')

/** Grades the one-edit mutants of a solution, and returns how many of those that pass have no `why` in survivors.csv. */
export async function auditEdits(
  sandbox: ProgramRunner,
  task: Task,
  { seed, records }: { seed: number; records: boolean },
): Promise<number> {
  const grader = await loadGrader(root, task)
  const solution = readFileSync(solutionFile(task), 'utf8')
  if (!(await survives(sandbox, grader, seed, solution)))
    throw new Error(`The solution of ${task.number} must pass.`)
  const mutants = await listMutants(solution)
  const reviewed = readSurvivors().filter((row) => row.task === task.number)
  const survivors: Survivor[] = []
  for (const { code, edit, source } of mutants) {
    if (!(await survives(sandbox, grader, seed, source))) continue
    const why = reviewed.find((row) => row.code === code && row.edit === edit)?.why ?? ''
    survivors.push({ task: task.number, code, edit, why })
  }
  const rows = [...readSurvivors().filter((row) => row.task !== task.number), ...survivors]
  rows.sort((a, b) => a.task.localeCompare(b.task))
  if (records) writeFileSync(listFile, `${Papa.unparse(rows, { newline: '\n' })}\n`)
  const unreviewed = survivors.filter(({ why }) => why === '').length
  process.stdout.write(
    `${task.number}: ${mutants.length} mutants, ${survivors.length} survived, ${unreviewed} to review\n`,
  )
  return unreviewed
}

function readSurvivors(): Survivor[] {
  return Papa.parse<Survivor>(readFileSync(listFile, 'utf8'), { header: true, skipEmptyLines: true }).data
}

/** Whether the program passes the runs of `grade --seed` with every star. The schedule search is left out. */
async function survives(
  sandbox: ProgramRunner,
  grader: Grader,
  seed: number,
  source: string,
): Promise<boolean> {
  const folder = mkdtempSync(path.join(tmpdir(), 'mutants-'))
  const file = path.join(folder, 'mutant.ts')
  writeFileSync(file, source)
  const bundled = await bundleProgram(file).finally(() => rmSync(folder, { recursive: true }))
  if (bundled.kind !== 'built') return false
  const plans = planRuns(grader, seed).map(({ plan }) => plan)
  let isKilled = false
  const onTrace = (trace: Trace) => {
    const run = new Run(trace)
    isKilled ||=
      trace.end.kind !== 'finished' ||
      evaluateRun(grader, run).findings.some(({ finding }) => finding.kind === 'fails') ||
      findMissedGoal(grader, run) !== undefined
  }
  await sandbox.run(bundled.bundle, plans, onTrace, { getRunLimit: () => (isKilled ? 0 : plans.length) })
  return !isKilled
}
