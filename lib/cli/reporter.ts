import { readFileSync } from 'node:fs'
import type { GradeResult } from '../grading/grade/grade.ts'
import type { ReporterInput } from '../ui/text/reporters/test-cases.ts'
import { formatPath } from '../ui/text/text.ts'
import type { Invocation } from './command.ts'
import { escapeOutput } from './escape-output.ts'
import type { ExtraMeasurements } from './extra-measurements.ts'
import { defaultSeed } from './grading.ts'

/** Gradings that are printed once all are done, because a program reads them. */
type Reporter = {
  add(graded: GradeResult, extras?: ExtraMeasurements): Promise<void>
  print(): Promise<void>
}

/** Undefined where a person reads the result. */
export function createReporter({ options, context }: Invocation): Reporter | undefined {
  const { seed = defaultSeed, json, reporter } = options
  if (json) {
    const reports: object[] = []
    return {
      async add({ report }, extras) {
        reports.push({ ...report, ...extras })
      },
      async print() {
        context.print(JSON.stringify({ version: 1, seed, reports }, null, 2))
      },
    }
  }
  if (reporter === undefined) return undefined
  const told: ReporterInput[] = []
  // What a pipeline checks out is where its tools look for files from.
  const base = context.env.GITHUB_WORKSPACE || context.cwd
  return {
    async add(graded) {
      told.push(await toldOf(graded, base, options.file))
    },
    async print() {
      const tell = await reporterNamed(reporter)
      for (const line of tell(told)) {
        // Only the prefix of our own annotations is exempt from escaping.
        if (reporter === 'github' && line.startsWith('::'))
          context.printRaw(`::${escapeOutput(line.slice(2))}`)
        else context.print(line)
      }
    },
  }
}

async function toldOf(graded: GradeResult, base: string, named: string | undefined): Promise<ReporterInput> {
  const { report } = graded
  const path = formatPath(report.file, base).replaceAll('\\', '/')
  return { report, path, fileArg: named, failureLines: new Map(await findFailureLines(graded)) }
}

/** For each failed check, by its id, the line of the program at which to look for why. */
export async function findFailureLines({
  report,
  failures,
}: GradeResult): Promise<[id: string, line: number][]> {
  const failed = report.checks.filter(({ status }) => status === 'failed')
  if (failed.length === 0) return []
  const { findFailureLine } = await import('../ui/text/reporters/failure-line.ts')
  const source = readFileSync(report.file, 'utf8')
  return failed.flatMap((check): [string, number][] => {
    const shown = failures.find(({ id }) => id === check.replay)
    return shown === undefined ? [] : [[check.id, findFailureLine(check, shown.trace, source)]]
  })
}

async function reporterNamed(name: string): Promise<(reports: ReporterInput[]) => string[]> {
  switch (name) {
    case 'junit':
      return (await import('../ui/text/reporters/junit.ts')).renderJunit
    case 'tap':
      return (await import('../ui/text/reporters/tap.ts')).renderTap
    default:
      return (await import('../ui/text/reporters/github.ts')).renderGithubAnnotations
  }
}
