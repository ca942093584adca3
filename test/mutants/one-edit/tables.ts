import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { downsample } from '../../../lib/common/collections.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import type { Task } from '../../../lib/course/track/task.ts'
import { grade } from '../../../lib/grading/grade/grade.ts'
import { createCrashCheck } from '../../../lib/report/crash-check.ts'
import { findLeadingCheck } from '../../../lib/report/report.ts'
import { loadGrader } from '../../../lib/rules/grader/load-grader.ts'
import type { ProgramRunner } from '../../../lib/runtime/sandbox/sandbox.ts'
import { expectMarked } from '../../examples/tables.ts'
import { subjectFile } from '../subject.ts'
import { readSurvivors } from './audit.ts'
import { listMutants } from './mutate.ts'

/** Grades about `count` one-edit mutants of a solution. Returns how many have a table that disagrees with Why. */
export async function auditTables(
  sandbox: ProgramRunner,
  task: Task,
  { seed, count }: { seed: number; count: number },
): Promise<number> {
  const grader = await loadGrader(findPackageRoot(), task)
  const survivors = readSurvivors().filter((row) => row.task === task.number)
  const mutants = (await listMutants(readFileSync(subjectFile(task), 'utf8'))).filter(
    ({ code, edit }) => !survivors.some((row) => row.code === code && row.edit === edit),
  )
  let failed = 0
  let disagreements = 0
  for (const { code, edit, source } of downsample(mutants, count)) {
    const folder = mkdtempSync(path.join(tmpdir(), 'mutants-'))
    const file = path.join(folder, 'mutant.ts')
    writeFileSync(file, source)
    const { report, featuredRun } = await grade({ task, grader, file, seed, sandbox, now: () => 0 }).finally(
      () => rmSync(folder, { recursive: true }),
    )
    const check = featuredRun && (createCrashCheck(report, featuredRun) ?? findLeadingCheck(report))
    if (!featuredRun || !check) continue
    failed++
    try {
      expectMarked(task, featuredRun, check, report.explanation)
    } catch (error) {
      disagreements++
      process.stdout.write(`${task.number}: ${edit} in ${code}\n${error}\n`)
    }
  }
  process.stdout.write(`${task.number}: ${failed} failing mutants, ${disagreements} with a wrong table\n`)
  return disagreements
}
