import { readdirSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { findMistake } from '../../lib/grading/evaluate/diagnose.ts'
import { evaluateRun, isRequiredFailure } from '../../lib/grading/evaluate/evaluate.ts'
import type { Evidence } from '../../lib/rules/checks/evidence.ts'
import type { Run } from '../../lib/rules/checks/run.ts'
import type { Grader, Scenario } from '../../lib/rules/grader/grader.ts'
import { buildSeededPlan } from '../../lib/rules/grader/planned-runs.ts'
import type { Mistake } from '../../lib/rules/mistakes/mistake.ts'
import type { Plan } from '../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from './in-process-program.ts'
import { runPlan } from './run.ts'

export function buildScenarioPlan({ scenarios }: Grader, name: string, seed = 1): Plan {
  const scenario = scenarios.find((candidate) => candidate.name === name)
  if (scenario === undefined) throw new Error(`no scenario ${name}`)
  return buildSeededPlan(scenario, seed)
}

/** Returns the IDs of the required checks that fail. */
export function findFailedChecks(grader: Grader, run: Run): string[] {
  return evaluateRun(grader, run)
    .findings.filter(isRequiredFailure)
    .map(({ check }) => check.id)
}

/** Returns the slugs of the detectors that observe anything in the run, whether or not it's about a failure. */
export function detectMistakes(grader: Grader, run: Run): string[] {
  return grader.mistakes
    .filter((mistake) => observe(mistake, grader, run) !== undefined)
    .map(({ slug }) => slug)
}

export function createEvidenceFinder(grader: Grader): (slug: string, run: Run) => Evidence | undefined {
  return (slug, run) => {
    const mistake = grader.mistakes.find((candidate) => candidate.slug === slug)
    if (mistake === undefined) throw new Error(`no mistake ${slug}`)
    return observe(mistake, grader, run)
  }
}

function observe(mistake: Mistake, grader: Grader, run: Run): Evidence | undefined {
  const [first] = mistake.evidence(run, findViolation(grader, run))
  return first
}

function findViolation(grader: Grader, run: Run) {
  const finding = evaluateRun(grader, run).findings.find(isRequiredFailure)?.finding
  return finding?.kind === 'fails' ? finding : undefined
}

/** Loads the buggy programs of a task such as "0-warm-up/1-echo", and returns a lookup by slug. */
export async function loadBuggyPrograms(task: string): Promise<(slug: string) => ProgramMain> {
  const folder = new URL(`../../solutions/${task}/mistakes/`, import.meta.url)
  const programs = new Map<string, ProgramMain>()
  for (const file of readdirSync(folder).filter((name) => /\.[jt]s$/.test(name))) {
    const { default: main } = (await import(new URL(file, folder).href)) as { default: ProgramMain }
    programs.set(file.replace(/\.[jt]s$/, ''), main)
  }
  return (slug) => {
    const main = programs.get(slug)
    if (main === undefined) throw new Error(`no program ${slug}`)
    return main
  }
}

/** Returns the slug of the mistake, if any, that explains the first failed check in one of these scenarios. */
export function diagnoseProgram(grader: Grader, scenarios: string[], main: ProgramMain): string[] {
  const failures = scenarios
    .map((name) => runPlan(main, buildScenarioPlan(grader, name, 77)))
    .map((run) => ({ run, finding: findViolation(grader, run) }))
    .filter(({ run, finding }) => finding !== undefined || run.trace.end.kind !== 'finished')
  const found = findMistake(grader.mistakes, failures, { failed: failures.map(({ run }) => run), passed: [] })
  return found === undefined ? [] : [found.mistake.slug]
}

/** Tests that correct programs pass each scenario and meet its coverage goals. */
export function testScenarios(
  grader: Grader,
  correctPrograms: { [name: string]: ProgramMain },
  { scenarios = grader.scenarios, seeds = [1] }: { scenarios?: Scenario[]; seeds?: number[] } = {},
): void {
  describe.each(scenarios)('$name', (scenario) => {
    it.each(Object.entries(correctPrograms))('passes and meets its coverage goals with %s', (_, program) => {
      for (const seed of seeds) {
        const run = runPlan(program, buildSeededPlan(scenario, seed))
        expect(findFailedChecks(grader, run)).toEqual([])
        for (const { isMet, name } of scenario.coverageGoals ?? []) expect(isMet(run), name).toBe(true)
      }
    })
  })
}
