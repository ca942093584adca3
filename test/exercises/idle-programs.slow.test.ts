// A program that does nothing breaks few rules. It must not get credit for the others.
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../lib/course/track/load.ts'
import { solutionFile } from '../../lib/course/track/solutions.ts'
import { listCheckResults } from '../../lib/grading/evaluate/check-results.ts'
import { evaluateRun } from '../../lib/grading/evaluate/evaluate.ts'
import { selectFailure } from '../../lib/grading/evaluate/select-failure.ts'
import { addRun, createTally } from '../../lib/grading/evaluate/tally.ts'
import { describeVerdict } from '../../lib/render/wording/verdict-wording.ts'
import { subjects } from '../../lib/rules/checks/subjects.ts'
import { check, defineGrader, star } from '../../lib/rules/grader/define-grader.ts'
import type { Grader } from '../../lib/rules/grader/grader.ts'
import { buildSeededPlan } from '../../lib/rules/grader/planned-runs.ts'
import type { Node } from '../../lib/simulator/node/api.ts'
import { createTestGrader } from '../support/grader.ts'
import type { ProgramMain } from '../support/in-process-program.ts'
import { storeOnlyProgram } from '../support/programs.ts'
import { runPlan } from '../support/run.ts'

/** The checks, besides the protocol, that are about what one node does on its own. */
const localChecks: { [task: string]: string[] } = {
  '0.1': ['json-values', 'concurrency'],
  '1.5': ['available'],
  '2.4': ['digests'],
  '2.5': ['stats'],
  '3.1': ['spanning-tree', 'degree', 'diameter'],
  '3.2': ['spanning-tree'],
  '3.4': ['available'],
  '4.1': ['grow-only', 'merge-laws', 'available'],
  '4.2': ['stays-removed', 'merge-laws', 'available'],
  '4.3': ['clock', 'order', 'writes-win'],
  '4.4': ['vectors', 'siblings', 'last-write'],
  '4.5': ['no-reverts', 'metrics'],
  '5.3': ['available'],
  '5.4': ['no-overselling', 'partition-sales', 'sold-out'],
  '5.5': ['available', 'valid-reads', 'monotonic-reads'],
}

/** Runs each scenario once. */
function grade(grader: Grader, main: ProgramMain) {
  const runs = grader.scenarios.map((scenario) => ({ scenario, plan: buildSeededPlan(scenario, 1001) }))
  let tally = createTally(grader, runs)
  for (const { plan } of runs) tally = addRun(tally, evaluateRun(grader, runPlan(main, plan)))
  return listCheckResults({ tally, failure: selectFailure(tally) }, '')
}

function mute(node: Node): Node {
  const overrides = { send() {}, rpc: () => new Promise(() => {}) }
  return new Proxy({} as Node, { get: (_, key) => Reflect.get(key in overrides ? overrides : node, key) })
}

describe.each(allTasks(loadTrack()))('$number', async (task) => {
  const grader: Grader = (await import(path.join(task.folder, 'grader', 'grader.ts'))).default
  const listPassed = (main: ProgramMain) =>
    grade(grader, main).flatMap(({ id, status }) => (status === 'passed' ? id : []))

  it('passes no check if every handler throws', () => {
    const main = (node: Node) => {
      for (const type of Object.keys(grader.contract))
        node.on(type, () => {
          throw node.error(10, 'Not written yet')
        })
    }
    expect(listPassed(main)).toEqual([])
  })

  // 5.4's stub is a complete program that oversells.
  it.skipIf(task.number === '5.4')(
    'passes no check with the stub, unless the stub supplies that part',
    async () => {
      // 2.5's stub already gossips, but too slowly, and without `configure`.
      const supplied = task.number === '2.5' ? ['stats', 'message-cost', 'convergence'] : []
      expect(listPassed((await import(path.join(task.folder, 'stub.ts'))).default)).toEqual(supplied)
    },
  )

  // 2.2 has no cluster, so this would only grade its solution, which is slow.
  it.skipIf(task.number === '2.2')('passes only local checks if the solution never sends', async () => {
    const solution: ProgramMain = (await import(solutionFile(task))).default
    const allowed = ['protocol', ...(localChecks[task.number] ?? [])]
    expect(listPassed((node) => solution(mute(node))).filter((id) => !allowed.includes(id))).toEqual([])
  })
})

it('lets a program pass, and earn the stars that were judged, although a check had nothing to judge', () => {
  const [present, absent] = [{ judges: subjects.replies('broadcast') }, { judges: subjects.messages }]
  const checks = grade(
    defineGrader({
      ...createTestGrader(),
      checks: [
        check('two-parts', '', () => [], absent),
        check('two-parts', '', () => [], present),
        check('unjudged', '', () => [], absent),
        star('judged-star', '', () => [], present),
        star('unjudged-star', '', () => [], absent),
      ],
    }),
    storeOnlyProgram,
  )
  expect(checks.map(({ status }) => status)).toEqual(['passed', 'skipped', 'passed', 'skipped'])
  expect(describeVerdict({ verdict: 'passed', checks, durationMs: 0 })).toBe(
    'Passed: 1 check holds, and 1 had nothing to judge.',
  )
})
