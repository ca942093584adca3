import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect, onTestFinished } from 'vitest'
import { resolveTask } from '../../../lib/course/track/resolve-task.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { solutionFile } from '../../../lib/course/track/solutions.ts'
import type { Task } from '../../../lib/course/track/task.ts'
import { grade } from '../../../lib/grading/grade/grade.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import type { Grader } from '../../../lib/rules/grader/grader.ts'
import { loadGrader } from '../../../lib/rules/grader/load-grader.ts'
import { runBundle } from '../../../lib/rules/grader/run-plans.ts'
import { bundleProgram } from '../../../lib/runtime/kinds/bundle.ts'
import type { Bundle } from '../../../lib/runtime/program/bundle.ts'
import { type ProgramRunner, Sandbox } from '../../../lib/runtime/sandbox/sandbox.ts'
import type { RunEnd } from '../../../lib/simulator/trace/event.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { buildScenarioPlan, findFailedChecks } from '../../support/task-grading.ts'

export function getLogs(trace: Trace | undefined): string[] {
  return trace?.events.flatMap((event) => (event.kind === 'log' ? [event.text] : [])) ?? []
}

export async function bundleOrThrow(file: string): Promise<Bundle> {
  const bundled = await bundleProgram(file)
  if (bundled.kind === 'build-error') throw new Error(bundled.error.message)
  return bundled.bundle
}

/** Loads a task and its built grader. */
export async function loadTask(number: string): Promise<{ task: Task; grader: Grader }> {
  const task = resolveTask(number, { cwd: process.cwd() })
  return { task, grader: await loadGrader(findPackageRoot(), task) }
}

/** Opens a sandbox that closes after the current test. */
export function openSandbox(runners: number, dist = path.join(findPackageRoot(), 'dist')): Sandbox {
  const sandbox = new Sandbox(dist, runners)
  onTestFinished(() => sandbox.close())
  return sandbox
}

/** By size. A process's test files share them, because a new runner is slow until V8 has optimized it. They end with it. */
const sandboxes = new Map<number, Sandbox>()

/** Opens a harness whose files are deleted after the test file. */
export async function setUpHarness(runners = 1): Promise<SandboxHarness> {
  const harness = await SandboxHarness.open(runners)
  afterAll(() => harness.deleteFiles())
  return harness
}

/** Grades source code against task 1.1 in a real sandbox. Requires a built `dist/`. */
export class SandboxHarness {
  readonly sandbox: Sandbox
  readonly #folder = mkdtempSync(path.join(tmpdir(), 'gossip-attack-'))
  readonly #task: Task
  readonly #grader: Grader

  private constructor(task: Task, grader: Grader, runners: number) {
    this.#task = task
    this.#grader = grader
    this.sandbox = sandboxes.getOrInsertComputed(
      runners,
      () => new Sandbox(path.join(findPackageRoot(), 'dist'), runners),
    )
  }

  static async open(runners = 1): Promise<SandboxHarness> {
    const { task, grader } = await loadTask('1.1')
    // Sandbox behavior shows up in any run, so one seed of each small scenario is enough.
    const small = grader.scenarios.filter(({ name }) => !/-5x5$|-25$|again/.test(name))
    const scenarios = small.map((scenario) => ({ ...scenario, seeds: 1 }))
    return new SandboxHarness(task, { ...grader, scenarios }, runners)
  }

  /** The reference solution's source. */
  get solution(): string {
    return readFileSync(solutionFile(this.#task), 'utf8')
  }

  /** `failure` is the build error or the first abnormal exit, if any. */
  async grade(program: string, name = 'attack.ts') {
    const file = path.join(this.#folder, name)
    writeFileSync(file, program)
    let exit: RunEnd | undefined
    const sandbox: ProgramRunner = {
      run: (bundle, plans, onTrace, options) => {
        const captureExit = (trace: Trace, index: number) => {
          if (trace.end.kind !== 'finished') exit ??= trace.end
          onTrace(trace, index)
        }
        return this.sandbox.run(bundle, plans, captureExit, options)
      },
    }
    const { report } = await grade({
      task: this.#task,
      grader: this.#grader,
      file,
      seed: 1,
      sandbox,
      now: () => 0,
    })
    const bundled = report.verdict === 'build-error' ? await bundleProgram(file) : undefined
    return { report, failure: bundled?.kind === 'build-error' ? bundled.error : exit }
  }

  async expectPass(program: string, name?: string): Promise<void> {
    const { report } = await this.grade(program, name)
    expect([report.verdict, report.fatalError]).toEqual(['passed', ''])
  }

  /** Runs each scenario once, and returns the failed required checks and abnormal exits. */
  async findFailures(program: string, name: string, ...scenarios: string[]): Promise<string[]> {
    const plans = scenarios.map((scenario) => buildScenarioPlan(this.#grader, scenario, 1001))
    const traces = await this.#run(program, name, plans)
    return traces.flatMap((trace) =>
      trace.end.kind === 'finished'
        ? findFailedChecks(this.#grader, new Run(trace))
        : [JSON.stringify(trace.end)],
    )
  }

  /** Options for grading this source code, or the reference solution, against any task. */
  async createGradeOptions(number: string, program?: string, name?: string) {
    const { task, grader } = await loadTask(number)
    const file = program === undefined ? solutionFile(task) : (await this.bundle(program, name)).file
    return { task, grader, file, seed: 1, sandbox: this.sandbox, now: () => 0 }
  }

  /** Runs the plans without checking them. */
  async run(program: string, ...plans: Plan[]): Promise<Trace[]> {
    return this.#run(program, 'program.ts', plans)
  }

  async bundle(program: string, name = 'program.ts'): Promise<Bundle> {
    this.write(name, program)
    return bundleOrThrow(path.join(this.#folder, name))
  }

  async #run(program: string, name: string, plans: Plan[]): Promise<Trace[]> {
    return runBundle(this.sandbox, await this.bundle(program, name), plans)
  }

  write(name: string, text: string): void {
    writeFileSync(path.join(this.#folder, name), text)
  }

  deleteFiles(): void {
    rmSync(this.#folder, { recursive: true, force: true })
  }
}
