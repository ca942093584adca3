import { defaultSeed } from '../../../course/track/default-seed.ts'
import type { GradeResult } from '../../../grading/grade/result.ts'
import type { ReporterInput } from '../../../render/reporters/test-cases.ts'
import { escapeOutput } from '../../process/escape-output.ts'
import type { GradeInvocation } from './command.ts'

/** Collects results and prints them at the end, in a machine-readable format. */
type Reporter = {
  add(result: GradeResult): Promise<void>
  finish(): Promise<void>
}

/** Returns undefined unless --json or --reporter is set. */
export function createReporter({ options, context }: GradeInvocation): Reporter | undefined {
  const { seed = defaultSeed, json, reporter } = options
  if (json) {
    const reports: object[] = []
    return {
      async add({ report }) {
        reports.push(report)
      },
      async finish() {
        context.printJson({ version: 1, seed, reports })
      },
    }
  }
  if (reporter === undefined) return undefined
  const inputs: ReporterInput[] = []
  // CI tools resolve paths relative to the checkout.
  const base = context.env.GITHUB_WORKSPACE || context.cwd
  return {
    async add({ report }) {
      const { formatPath } = await import('../../../render/format/text.ts')
      inputs.push({
        report,
        path: formatPath(report.file, base).replaceAll('\\', '/'),
        fileArg: options.file,
      })
    },
    async finish() {
      const render = await loadRenderer(reporter)
      for (const line of render(inputs)) {
        // Only the prefix of our own annotations is exempt from escaping.
        if (reporter === 'github' && line.startsWith('::'))
          context.printRaw(`::${escapeOutput(line.slice(2))}`)
        else context.print(line)
      }
    },
  }
}

async function loadRenderer(name: string): Promise<(reports: ReporterInput[]) => string[]> {
  if (name === 'junit') return (await import('../../../render/reporters/junit.ts')).renderJunit
  return (await import('../../../render/reporters/github.ts')).renderGithubAnnotations
}
