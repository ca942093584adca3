import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { ExampleProgram } from '../../lib/authoring/audit/verify-programs.ts'
import { gradeRuns } from '../../lib/grading/grade/grade.ts'
import { failedChecks, type Report } from '../../lib/report/report.ts'
import { buildSeededPlan } from '../../lib/rules/grader/planned-runs.ts'
import type { ProgramRunner } from '../../lib/runtime/sandbox/sandbox.ts'
import { type Witness, witnesses } from './witnesses.ts'

const witnessesFile = 'test/examples/witnesses.ts'

/** Finds the required checks that always hold: each must fail for one of the task's mistakes, or for its witness. */
export async function inspectChecks(solution: ExampleProgram, mistakes: Report[], sandbox: ProgramRunner) {
  const { task, grader } = solution
  const required = new Set(grader.checks.filter(({ isStar }) => !isStar).map(({ id }) => id))
  const failed = new Set(mistakes.flatMap(failedChecks).map(({ id }) => id))
  const inspections = []
  for (const id of required) {
    const witness = witnesses.find(([number, check]) => number === task.number && check === id)
    let message = ''
    if (witness) message = await findWitnessProblem(solution, witness, sandbox)
    else if (!failed.has(id))
      message = `No mistake fails this check. Fix its rule if it always holds, or add a witness to ${witnessesFile}.`
    inspections.push({ claim: `the check "${id}" can fail`, holds: message === '', message })
  }
  return inspections
}

/** Returns an empty string if the witness fails its check. */
async function findWitnessProblem(
  { task, grader, file: solutionFile }: ExampleProgram,
  [, check, name, program]: Witness,
  sandbox: ProgramRunner,
): Promise<string> {
  const scenario = grader.scenarios.find((candidate) => candidate.name === name)
  if (scenario === undefined) return `There is no scenario "${name}". Update the witness in ${witnessesFile}.`
  let source = readFileSync(program === 'stub' ? path.join(task.folder, 'stub.ts') : solutionFile, 'utf8')
  if (program !== 'stub') {
    const [from, to] = program
    if (!source.includes(from))
      return `The solution doesn't contain "${from}". Update the witness in ${witnessesFile}.`
    source = source.replaceAll(from, to)
  }
  using folder = mkdtempDisposableSync(path.join(tmpdir(), 'witness-'))
  const file = path.join(folder.path, 'witness.ts')
  writeFileSync(file, source)
  const runs = [{ scenario, plan: buildSeededPlan(scenario, 1001) }]
  const { report } = await gradeRuns({ task, grader, file, seed: 1, sandbox, now: () => 0 }, runs)
  if (report.fatalError) return `${report.fatalError} Update the witness in ${witnessesFile}.`
  if (failedChecks(report).some(({ id }) => id === check)) return ''
  return `Its witness doesn't fail it in "${name}". Fix its rule if it always holds, or update the witness in ${witnessesFile}.`
}
