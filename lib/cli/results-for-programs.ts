import { readFileSync } from 'node:fs'
import type { Graded } from '../grade/grade.ts'
import type { Told } from '../view/reporters/cases.ts'
import { showPath } from '../view/text.ts'
import type { Call } from './command.ts'
import { escapeOutput } from './escape-output.ts'
import type { ExtraMeasurements } from './extra-measurements.ts'
import { defaultSeed } from './grading.ts'

/** Gradings that are printed once all are done, because a program reads them. */
type Results = {
  take(graded: Graded, extras?: ExtraMeasurements): Promise<void>
  print(): Promise<void>
}

/** Undefined where a person reads the result. */
export function resultsFor({ options, context }: Call): Results | undefined {
  const { seed = defaultSeed, json, reporter } = options
  if (json) {
    const reports: object[] = []
    return {
      async take({ report }, extras) {
        reports.push({ ...report, ...extras })
      },
      async print() {
        context.print(JSON.stringify({ version: 1, seed, reports }, null, 2))
      },
    }
  }
  if (reporter === undefined) return undefined
  const told: Told[] = []
  // What a pipeline checks out is where its tools look for files from.
  const base = context.env.GITHUB_WORKSPACE || context.cwd
  return {
    async take(graded) {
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

async function toldOf(graded: Graded, base: string, named: string | undefined): Promise<Told> {
  const { report } = graded
  const path = showPath(report.file, base).replaceAll('\\', '/')
  return { report, path, named, lines: new Map(await blamedLines(graded)) }
}

/** For each failed check, by its id, the line of the program at which to look for why. */
export async function blamedLines({ report, failures }: Graded): Promise<[id: string, line: number][]> {
  const failed = report.checks.filter(({ status }) => status === 'failed')
  if (failed.length === 0) return []
  const { blamedLine } = await import('../view/reporters/blamed-line.ts')
  const source = readFileSync(report.file, 'utf8')
  return failed.flatMap((check): [string, number][] => {
    const shown = failures.find(({ id }) => id === check.replay)
    return shown === undefined ? [] : [[check.id, blamedLine(check, shown.trace, source)]]
  })
}

async function reporterNamed(name: string): Promise<(reports: Told[]) => string[]> {
  switch (name) {
    case 'junit':
      return (await import('../view/reporters/junit.ts')).junit
    case 'tap':
      return (await import('../view/reporters/tap.ts')).tap
    default:
      return (await import('../view/reporters/github.ts')).github
  }
}
