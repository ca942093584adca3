// Runs `dev check` on one seed, and applies inspect.ts to the same gradings, so that no program is graded twice.
// Usage: npm run examples -- [--task 1.5] [--short] [--counts <file>]
// --short leaves out the optional tasks and the variants.

import { writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import path from 'node:path'
import { isDeepStrictEqual, parseArgs } from 'node:util'
import { setFlagsFromString } from 'node:v8'
import { runDevCheck } from '../../lib/authoring/audit/dev-check.ts'
import type { ExampleProgram } from '../../lib/authoring/audit/verify-programs.ts'
import { loadTrack } from '../../lib/course/track/load.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { isOptional } from '../../lib/course/track/task.ts'
import { replay } from '../../lib/grading/grade/replay.ts'
import { paintPlain } from '../../lib/render/format/paint.ts'
import { unicodeSymbols } from '../../lib/render/format/symbols.ts'
import { renderDevCheck } from '../../lib/render/print/dev-check-text.ts'
import type { GradeEvent } from '../../lib/report/grade-event.ts'
import type { Report } from '../../lib/report/report.ts'
import { jitFlags } from '../../lib/runtime/sandbox/jit-flags.ts'
import { Sandbox } from '../../lib/runtime/sandbox/sandbox.ts'
import type { Plan } from '../../lib/simulator/trace/plan.ts'
import { describeLead, getOfferedRun } from '../support/lead.ts'
import { selectTasks } from '../support/select-tasks.ts'
import { inspectChecks } from './can-fail.ts'
import { listInspections } from './inspect.ts'

const { values } = parseArgs({
  options: {
    task: { type: 'string', multiple: true },
    short: { type: 'boolean' },
    counts: { type: 'string' },
  },
})
const root = findPackageRoot()
const tasks = selectTasks(values.task ?? []).filter((task) => !(values.short && isOptional(task)))
const inspections: { file: string; claim: string; holds: boolean; message: string }[] = []

/** What each mistake's report leads with, and the plan that a workspace would save for its replay. */
const offeredReplays: { program: ExampleProgram; report: Report; plan: Plan | undefined }[] = []

async function inspectReplays(): Promise<void> {
  for (const { program, report, plan } of offeredReplays) {
    const options = { ...program, seed: 1, sandbox, now: () => 0 }
    // Without a saved plan, a replay repeats the whole grading.
    for (const saved of process.env.ALL_PROGRAMS === '1' ? [plan, undefined] : [plan]) {
      const replayed = await replay(options, getOfferedRun(report), saved)
      const leads = [report, replayed.report].map(describeLead)
      const file = path.relative(root, program.file)
      const holds = isDeepStrictEqual(leads[0], leads[1])
      inspections.push({
        file,
        claim: 'the replay repeats the report',
        holds,
        message: JSON.stringify(leads),
      })
    }
  }
}

const gradedSolutions: ExampleProgram[] = []

async function inspectGraders(): Promise<void> {
  for (const solution of gradedSolutions.filter(({ task }) => !isOptional(task))) {
    const { task } = solution
    const file = path.relative(root, path.join(task.folder, 'grader', 'grader.ts'))
    const reports = offeredReplays.filter(({ program }) => program.task === task).map(({ report }) => report)
    for (const inspection of await inspectChecks(solution, reports, sandbox))
      inspections.push({ file, ...inspection })
  }
}

/** Records each claim's first error, because throwing it would end the grading. */
function observe(program: ExampleProgram) {
  const file = path.relative(root, program.file)
  if (program.kind === 'solution') gradedSolutions.push(program)
  const pending = listInspections(program)
  const errors = new Map<string, string>()
  return (event: GradeEvent) => {
    if (event.kind === 'done' && program.kind === 'mistake')
      offeredReplays.push({ program, report: event.report, plan: event.featuredRun?.plan })
    for (const { claim, onEvent } of pending) {
      try {
        if (!errors.has(claim)) onEvent(event)
      } catch (error) {
        errors.set(claim, String(error instanceof Error ? error.stack : error))
      }
      if (event.kind === 'done')
        inspections.push({ file, claim, holds: !errors.has(claim), message: errors.get(claim) ?? '' })
    }
  }
}

setFlagsFromString(jitFlags.join(' '))
const sandbox = new Sandbox(path.join(root, 'dist'), Math.min(availableParallelism(), 4))
const maxVariants = values.short ? 0 : Infinity
const options = { root, track: loadTrack(root), tasks, seeds: 1, maxVariants, sandbox, now: () => 0, observe }
const report = await runDevCheck(options)
  .finally(inspectReplays)
  .finally(inspectGraders)
  .finally(() => sandbox.close())

/** An entry passes if all its boolean fields are true. */
function hasFailed(entry: object): boolean {
  const results = Object.values(entry).filter((value) => typeof value === 'boolean')
  return results.length === 0 || results.includes(false)
}

const { problems, stubs, solutions, variants, mistakes, confusion } = report
const tests = [problems, stubs, solutions, variants, mistakes, confusion, inspections].flat()
const numPassedTests = tests.filter((entry) => !hasFailed(entry)).length
// The entries in `tasks` are lint results, so they count only if they fail.
const numFailedTests = [...report.tasks, ...tests].filter(hasFailed).length + report.defects.length
// .ci/summarize.mjs reads this like one of Vitest's JSON reports.
if (values.counts) writeFileSync(values.counts, JSON.stringify({ numPassedTests, numFailedTests }))

const failures = inspections.filter(({ holds }) => !holds)
const lines = [
  ...renderDevCheck({ ...report, skipped: [] }, root, {
    width: 120,
    paint: paintPlain,
    symbols: unicodeSymbols,
  }),
  ...failures.map(({ file, claim, message }) => `FAILED ${file}: ${claim}\n${message}`),
  `${inspections.length - failures.length} of ${inspections.length} inspections passed.`,
]
process.stdout.write(`${lines.join('\n')}\n`)
process.exitCode = report.ok && inspections.length > 0 && numFailedTests === 0 ? 0 : 1
