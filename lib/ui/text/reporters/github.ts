import { describeVerdict } from '../report/report-text.ts'
import { sanitize } from '../text.ts'
import { buildTestCases, type ReporterInput } from './test-cases.ts'

/**
 * Reports as workflow commands of GitHub Actions: what failed stands as an annotation at its line of the program, and
 * the mistake that explains it at the first of them (https://docs.github.com/actions/reference/workflow-commands-for-github-actions).
 */
export function renderGithubAnnotations(reports: ReporterInput[]): string[] {
  return reports.flatMap((told) => {
    const { report, path } = told
    const failed = buildTestCases(told).filter(({ outcome }) => outcome === 'failed')
    const title = (name: string) => `${report.task} ${name}`
    return [
      `${report.task} ${describeVerdict(report)}`,
      ...report.mistakes.map(({ title: name, evidence, cause, fix }) =>
        command('warning', { file: path, line: failed[0]?.line, title: title(`Mistake: ${name}`) }, [
          ...[evidence, cause, fix],
        ]),
      ),
      ...failed.map(({ name, text, line }) =>
        command('error', { file: path, line, title: title(name) }, [text]),
      ),
    ]
  })
}

type Properties = { file: string; line: number | undefined; title: string }

/** Whatever is in the texts, it stays one command on one line. */
function command(kind: 'error' | 'warning', { file, line = 1, title }: Properties, texts: string[]): string {
  const properties = Object.entries({ file, line: String(line), title }).map(
    ([name, value]) => `${name}=${encoded(value).replaceAll(':', '%3A').replaceAll(',', '%2C')}`,
  )
  return `::${kind} ${properties.join(',')}::${encoded(texts.join('\n'))}`
}

function encoded(text: string): string {
  return sanitize(text).replaceAll('%', '%25').replaceAll('\n', '%0A')
}
