import assert from 'node:assert/strict'
import type { ExampleProgram } from '../../lib/authoring/audit/verify-programs.ts'
import { sum } from '../../lib/common/collections.ts'
import { formatBytes, formatNumber } from '../../lib/common/format.ts'
import { starsFile } from '../../lib/course/track/solutions.ts'
import { createCrashCheck } from '../../lib/report/crash-check.ts'
import type { GradeEvent } from '../../lib/report/grade-event.ts'
import { failedChecks } from '../../lib/report/report.ts'
import { isGeneratedPlan } from '../../lib/rules/grader/planned-runs.ts'
import { listPrefixFailures } from './prefixes.ts'
import { expectMarked, listMarks } from './tables.ts'

/** `onEvent` gets every event of one grading, and throws if the claim is false. */
type Inspection = { claim: string; onEvent(event: GradeEvent): void }

/** Set ALL_PROGRAMS=1 to inspect every variant's runs, and the table of every generated run. */
const inspectsAll = process.env.ALL_PROGRAMS === '1'

/** The claims about a program that `dev check` doesn't verify itself. */
export function listInspections(program: ExampleProgram): Inspection[] {
  if (program.kind === 'mistake') return [inspectFailureTable(program), inspectTallies()]
  const runInspections = [inspectTables(program), inspectPrefixes(program)]
  const isReference = program.kind === 'solution' || program.file === starsFile(program.task)
  return isReference || inspectsAll ? runInspections : []
}

function inspectFailureTable({ task }: ExampleProgram): Inspection {
  return {
    claim: 'Table and Why mark the same nodes, time and event',
    onEvent(event) {
      if (event.kind !== 'done') return
      const { report, featuredRun } = event
      assert(featuredRun, 'There is no run to show.')
      const check = createCrashCheck(report, featuredRun) ?? failedChecks(report)[0]
      assert(check, 'No check failed.')
      expectMarked(task, featuredRun, check, report.explanation)
    },
  }
}

function inspectTallies(): Inspection {
  return {
    claim: 'a chart adds up to a number in its sentence',
    onEvent(event) {
      for (const { tally, message } of event.kind === 'run' ? event.failed : []) {
        if (tally === undefined) continue
        const total = sum(tally.rows.map(({ count }) => count))
        const stated = message.match(/\d[\d,.]*( kB)?/g)?.map((number) => number.replace(/[,.]$/, ''))
        assert(
          stated?.includes(formatNumber(total)) || stated?.includes(formatBytes(total)),
          `${total}: ${message}`,
        )
      }
    },
  }
}

function inspectTables({ grader }: ExampleProgram): Inspection {
  const maxGenerated = inspectsAll ? Infinity : 5
  let generated = 0
  return {
    claim: 'the table marks nothing',
    onEvent(event) {
      if (event.kind !== 'run') return
      if (isGeneratedPlan(grader, event.trace.plan) && ++generated > maxGenerated) return
      assert.deepEqual(listMarks(event.trace), [])
    },
  }
}

function inspectPrefixes({ grader }: ExampleProgram): Inspection {
  const scenarios = new Set<string>()
  return {
    claim: "no check fails a prefix of a scenario's first run",
    onEvent(event) {
      if (event.kind !== 'run' || scenarios.has(event.trace.plan.scenario)) return
      scenarios.add(event.trace.plan.scenario)
      assert.deepEqual(listPrefixFailures(grader, event.trace), [])
    },
  }
}
