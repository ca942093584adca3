import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { solutionFile } from '../../../lib/course/track/solutions.ts'
import type { Task } from '../../../lib/course/track/task.ts'
import { type GradeResult, grade } from '../../../lib/grading/grade/grade.ts'
import type { Grader } from '../../../lib/grading/grade/grader.ts'
import { loadGrader } from '../../../lib/grading/grade/load-grader.ts'
import { bundleProgram } from '../../../lib/runtime/sandbox/bundle.ts'
import { Sandbox } from '../../../lib/runtime/sandbox/sandbox.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { indexTrace } from '../../../lib/simulator/trace/trace-index.ts'
import { buildScenarioPlan, findFailedChecks } from '../../support/task-grading.ts'

/** A place to grade program texts against task 1.1, with a real sandbox; `dist/` must be built. */
export class Desk {
  readonly sandbox: Sandbox
  readonly #folder = mkdtempSync(path.join(tmpdir(), 'gossip-attack-'))
  readonly #task: Task
  readonly #grader: Grader

  private constructor(task: Task, grader: Grader, runners: number) {
    this.#task = task
    this.#grader = grader
    this.sandbox = new Sandbox(path.join(findPackageRoot(), 'dist'), runners)
  }

  static async open(runners = 1): Promise<Desk> {
    const task = loadTrack(findPackageRoot()).tasks.find(({ number }) => number === '1.1')
    if (task === undefined) throw new Error('Task 1.1 is missing')
    const grader = await loadGrader(findPackageRoot(), task)
    // What is tried here shows in any run, so the small ones do, once each.
    const small = grader.scenarios.filter(({ name }) => !/-5x5$|-25$|again/.test(name))
    const scenarios = small.map((scenario) => ({ ...scenario, seeds: 1 }))
    return new Desk(task, { ...grader, scenarios }, runners)
  }

  /** The model solution's text. */
  get solution(): string {
    return readFileSync(solutionFile(this.#task), 'utf8')
  }

  async grade(program: string, name = 'attack.ts'): Promise<GradeResult> {
    const file = path.join(this.#folder, name)
    writeFileSync(file, program)
    const { sandbox } = this
    return grade({ task: this.#task, grader: this.#grader, file, seed: 1, sandbox, now: () => 0 })
  }

  /** What is wrong with a program in the first runs of these scenarios: the required checks that fail, and other ends. */
  async judge(program: string, name: string, ...scenarios: string[]): Promise<string[]> {
    const plans = scenarios.map((scenario) => buildScenarioPlan(this.#grader, scenario, 1001))
    const traces = await this.#run(program, name, plans)
    return traces.flatMap((trace) =>
      trace.end.kind === 'finished'
        ? findFailedChecks(this.#grader, { trace, index: indexTrace(trace) })
        : [JSON.stringify(trace.end)],
    )
  }

  /** Runs plans without judging them, in order. */
  async run(program: string, ...plans: Plan[]): Promise<Trace[]> {
    return this.#run(program, 'program.ts', plans)
  }

  async #run(program: string, name: string, plans: Plan[]): Promise<Trace[]> {
    const file = path.join(this.#folder, name)
    writeFileSync(file, program)
    const bundled = await bundleProgram(file)
    if (bundled.kind === 'build-error') throw new Error(bundled.problem.message)
    const traces: Trace[] = []
    await this.sandbox.run(bundled.bundle, plans, (trace) => traces.push(trace), { stopAtFailure: false })
    return traces
  }

  write(name: string, text: string): void {
    writeFileSync(path.join(this.#folder, name), text)
  }

  close(): void {
    this.sandbox.close()
    rmSync(this.#folder, { recursive: true, force: true })
  }
}
