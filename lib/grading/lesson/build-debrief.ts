import path from 'node:path'
import { HarnessFailure } from '../../common/harness-failure.ts'
import { findFeaturedQuestion, loadInterviewQuestions } from '../../course/study/interview.ts'
import { allTasks, loadTrack, type Track } from '../../course/track/load.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import { solutionsFolder } from '../../course/track/solutions.ts'
import { hasComparableTasks, isOptional, type Task } from '../../course/track/task.ts'
import { getExitReason } from '../../report/exit-reason.ts'
import type { Run } from '../../rules/checks/run.ts'
import type { Debrief, DebriefContext, PassedPrograms, PlanBuilder } from '../../rules/grader/lesson.ts'
import { buildSeededPlan } from '../../rules/grader/planned-runs.ts'
import type { BundleResult } from '../../runtime/program/bundle.ts'
import type { GradingContext } from '../evaluate/fairness.ts'
import { runEarlierProgram, runOurProgram, runProgram } from './programs.ts'

type DebriefInput = GradingContext & {
  file: string
  bundled: BundleResult
  seed: number
  passed: PassedPrograms
  /** The runs of the scenarios that the task's debrief lists. Undefined after grading in real time. */
  gradedRuns: Run[] | undefined
  /** Set if the program passed only with isolated reads. Without those, an extra run would show its values arriving late. */
  isolatesReads?: boolean
}

/** Builds the debrief of a program that has passed. */
export async function buildDebrief(input: DebriefInput): Promise<Debrief> {
  const { task, grader, passed } = input
  const track = loadTrack()
  const passedNow = new Set([...passed.keys(), task.number])
  const next = findNextTask(track, task, passed)
  return {
    findings: await measureFindings(input),
    question: findFeaturedQuestion(loadInterviewQuestions(findPackageRoot(), track), task)?.question ?? '',
    ...(grader.challenges?.[0] && { challenge: grader.challenges[0].slug }),
    isComparable: 'broadcast' in grader.contract && hasComparableTasks(passedNow),
    completesTrack: !isOptional(task) && track.tasks.every(({ number }) => passedNow.has(number)),
    ...(next && { next: { number: next.number, title: next.title } }),
  }
}

/** Unfinished required tasks come first, even if they're earlier in the track. */
function findNextTask(track: Track, current: Task, passed: PassedPrograms): Task | undefined {
  const tasks = allTasks(track)
  const index = tasks.findIndex(({ number }) => number === current.number)
  const isOpen = ({ number }: Task) => !passed.has(number)
  const earlier = tasks.slice(0, index).filter(isOpen)
  const later = tasks.slice(index + 1).filter(isOpen)
  const skipped = passed.size === 0 || isOptional(current) ? [] : earlier
  return [...later, ...skipped].find((task) => !isOptional(task)) ?? later[0]
}

async function measureFindings(input: DebriefInput): Promise<Debrief['findings']> {
  const { grader, gradedRuns } = input
  if (grader.debrief === undefined || gradedRuns === undefined)
    return { kind: 'unmeasured', reason: 'The figures of a debrief need simulated runs.' }
  try {
    return { kind: 'measured', ...(await grader.debrief.measure(createContext(input, gradedRuns))) }
  } catch (error) {
    // Whatever went wrong here, the program has passed.
    return { kind: 'unmeasured', reason: `The debrief has no figures. ${(error as Error).message}` }
  }
}

function createContext(input: DebriefInput, gradedRuns: Run[]): DebriefContext {
  const { task, file, bundled, seed, sandbox, isolatesReads } = input
  const buildPlan = (plan: PlanBuilder) => buildSeededPlan({ name: 'debrief', plan }, seed)
  return {
    getGradedRuns(scenario) {
      const [first, ...others] = gradedRuns.filter(({ trace }) => trace.plan.scenario === scenario)
      if (first === undefined)
        throw new HarnessFailure(`The debrief doesn't list the scenario "${scenario}".`)
      return [first, ...others]
    },
    async run(plan) {
      const run = await runProgram(
        bundled,
        { ...buildPlan(plan), ...(isolatesReads && { isolatesReads }) },
        sandbox,
      )
      if (run?.trace.end.kind === 'finished') return run
      throw new Error(
        `An extra, ungraded run didn't finish: ${run && getExitReason(run.trace.end, file)?.fatalError}`,
      )
    },
    async runEarlier(number, plan) {
      const { run, isOwn } = await runEarlierProgram(number, buildPlan(plan), input)
      return { run, label: `${isOwn ? 'your' : 'our'} ${number}` }
    },
    runReference: (name, plan) =>
      runOurProgram(path.join(solutionsFolder(task), 'references', `${name}.ts`), buildPlan(plan), sandbox),
  }
}
