import type { Task } from '../../../lib/course/track/task.ts'
import type { ProgramRunner } from '../../../lib/runtime/sandbox/sandbox.ts'
import { control } from '../defects/control.ts'
import { type Defect, explainExemption } from '../defects/defect.ts'
import { type Cell, isGap, needsReview, readCells, writeCells } from './cells.ts'
import { createJudge, type Outcome } from './judge.ts'
import { writeKnownGaps } from './known-gaps.ts'

type AuditOptions = { defects: Defect[]; seed: number; records: boolean; runsAll: boolean }

const print = (...columns: string[]) => process.stdout.write(`${columns.join('\t')}\n`)
const nameRun = ({ plan }: Outcome) => `${plan.scenario}:${plan.seed}`

/** Prints one task's column of the matrix, and returns how many of its cells need a review. */
export async function auditDefects(
  sandbox: ProgramRunner,
  task: Task,
  options: AuditOptions,
): Promise<number> {
  const { defects, seed, records, runsAll } = options
  const judge = await createJudge(sandbox, task, seed)
  const cells: Cell[] = []
  const catchingRuns = new Map<string, string[]>()
  for (const defect of defects) {
    const exemption = explainExemption(defect, task.number)
    if (exemption !== undefined) {
      print(task.number, defect.name, 'exempt', exemption)
      continue
    }
    const { cell, outcomes } = await judge(defect, readCells(), { runsAll })
    const runs = outcomes.filter(({ result }) => result === 'caught').map(nameRun)
    cells.push(cell)
    catchingRuns.set(defect.name, runs)
    print(
      task.number,
      defect.name,
      isGap(cell) ? 'gap' : cell.result,
      cell.failure || cell.why,
      runs.join(' '),
    )
  }
  if (records) {
    const isReplaced = (cell: Cell) =>
      cell.task === task.number && defects.some(({ name }) => name === cell.defect)
    writeCells([...readCells().filter((cell) => !isReplaced(cell)), ...cells])
    writeKnownGaps(readCells())
  }
  if (runsAll) printRuns(task, (await judge(control, [])).outcomes, catchingRuns)
  const caught = cells.filter(({ result }) => result === 'caught').length
  const unreviewed = cells.filter(needsReview).length
  print(
    `${task.number}: ${caught} defects caught, ${cells.filter(isGap).length} survived, ${unreviewed} to review`,
  )
  return unreviewed
}

/** A run's cost is the control's, because a defect can make it cheaper or more expensive. */
function printRuns(task: Task, controlOutcomes: Outcome[], catchingRuns: Map<string, string[]>): void {
  for (const outcome of controlOutcomes) {
    const run = nameRun(outcome)
    const caught = [...catchingRuns].filter(([, runs]) => runs.includes(run))
    const alone = caught.filter(([, runs]) => runs.length === 1).map(([name]) => name)
    print(
      task.number,
      run,
      `${outcome.events} events`,
      `${outcome.ms} ms`,
      `catches ${caught.length}`,
      `alone: ${alone.join(' ') || 'none'}`,
    )
  }
}
