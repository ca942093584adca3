import { readdirSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import type { Run } from '../../lib/grading/checks/run.ts'
import { evaluateRun, isRequiredFailure } from '../../lib/grading/grade/evaluate.ts'
import type { Grader, Scenario } from '../../lib/grading/grade/grader.ts'
import { buildSeededPlan } from '../../lib/grading/grade/planned-runs.ts'
import type { Plan } from '../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from './in-process-program.ts'
import { runPlan } from './run.ts'

/** The plan of a task's scenario. */
export function buildScenarioPlan({ scenarios }: Grader, name: string, seed = 1): Plan {
  const scenario = scenarios.find((one) => one.name === name)
  if (scenario === undefined) throw new Error(`no scenario ${name}`)
  return buildSeededPlan(scenario, seed)
}

/** The required checks that a run fails, by their ids. */
export function findFailedChecks(grader: Grader, ran: Run): string[] {
  return evaluateRun(grader, ran)
    .findings.filter(isRequiredFailure)
    .map(({ check }) => check.id)
}

/** The known mistakes that a run proves, by their slugs. */
export function detectMistakes(grader: Grader, ran: Run): string[] {
  return grader.mistakes.filter(({ evidence }) => evidence(ran) !== undefined).map(({ slug }) => slug)
}

/** What a mistake of the task finds in a run, by the mistake's slug. */
export function createEvidenceFinder({ mistakes }: Grader): (slug: string, ran: Run) => string | undefined {
  return (slug, ran) => {
    const mistake = mistakes.find((one) => one.slug === slug)
    if (mistake === undefined) throw new Error(`no mistake ${slug}`)
    return mistake.evidence(ran)
  }
}

/** The wrong programs of a task, such as "0-warm-up/1-echo", each by the slug of its mistake. */
export async function loadBuggyPrograms(task: string): Promise<(slug: string) => ProgramMain> {
  const folder = new URL(`../../solutions/${task}/mistakes/`, import.meta.url)
  const programs = new Map<string, ProgramMain>()
  for (const file of readdirSync(folder)) {
    const { default: main } = (await import(new URL(file, folder).href)) as { default: ProgramMain }
    programs.set(file.replace(/\.[jt]s$/, ''), main)
  }
  return (slug) => {
    const main = programs.get(slug)
    if (main === undefined) throw new Error(`no program ${slug}`)
    return main
  }
}

/** The mistakes that a program's runs of these scenarios prove, without those that another explains. */
export function diagnoseProgram(grader: Grader, scenarios: string[], main: ProgramMain): string[] {
  const runs = scenarios.map((name) => runPlan(main, buildScenarioPlan(grader, name, 77)))
  const found = grader.mistakes.filter(({ evidence }) => runs.some((ran) => evidence(ran) !== undefined))
  const explained = new Set(found.flatMap(({ supersedes = [] }) => supersedes))
  return found.map(({ slug }) => slug).filter((slug) => !explained.has(slug))
}

/** Tests, for each scenario, that right programs pass its checks and make happen what it is there for. */
export function testScenarios(
  grader: Grader,
  rightPrograms: { [name: string]: ProgramMain },
  { scenarios = grader.scenarios, seeds = [1] }: { scenarios?: Scenario[]; seeds?: number[] } = {},
): void {
  describe.each(scenarios)('$name', (scenario) => {
    it.each(Object.entries(rightPrograms))(
      'exercises what it is there for, and lets %s pass',
      (_, program) => {
        for (const seed of seeds) {
          const ran = runPlan(program, buildSeededPlan(scenario, seed))
          expect(findFailedChecks(grader, ran)).toEqual([])
          for (const { isMet, name } of scenario.coverageGoals ?? []) expect(isMet(ran), name).toBe(true)
        }
      },
    )
  })
}
