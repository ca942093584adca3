import { sanitize } from '../format/text.ts'
import { describeVerdict } from '../wording/verdict-wording.ts'
import { buildTestCases, type ReporterInput, type ReporterTestCase } from './test-cases.ts'

/**
 * Renders GitHub Actions annotations: an error for each failure, and a warning for each mistake at the first failure's line.
 * See https://docs.github.com/actions/reference/workflow-commands-for-github-actions.
 */
export function renderGithubAnnotations(reports: ReporterInput[]): string[] {
  return reports.flatMap((input) => {
    const { report, path } = input
    const failed = buildTestCases(input).filter(({ outcome }) => outcome === 'failed' || outcome === 'error')
    const leading = failed.find(({ isExcerpt }) => isExcerpt) ?? failed[0]
    const title = (name: string) => `${report.task} ${name}`
    return [
      `${report.task} ${describeVerdict(report)}`,
      ...report.mistakes.map(({ title: name, evidence, cause, fix }) =>
        formatCommand(
          'warning',
          { file: leading?.path ?? path, line: leading?.line, title: title(`Likely cause: ${name}`) },
          [evidence, cause, fix, ...explainLine(leading)],
        ),
      ),
      ...failed.map((failure) =>
        formatCommand(
          'error',
          {
            file: failure.path,
            line: failure.line,
            title: title(failure.outcome === 'error' ? 'No verdict' : failure.name),
          },
          [failure.text, ...explainLine(failure)],
        ),
      ),
    ]
  })
}

function explainLine(failure: ReporterTestCase | undefined): string[] {
  return failure?.isExcerpt ? ['This line is related to the failure. The bug may be elsewhere.'] : []
}

type Properties = { file: string; line: number | undefined; title: string }

/** Escapes all text, so that program output can't inject another workflow command. */
function formatCommand(
  kind: 'error' | 'warning',
  { file, line = 1, title }: Properties,
  lines: string[],
): string {
  const properties = Object.entries({ file, line: String(line), title }).map(
    ([name, value]) => `${name}=${escapeData(value).replaceAll(':', '%3A').replaceAll(',', '%2C')}`,
  )
  return `::${kind} ${properties.join(',')}::${escapeData(lines.join('\n'))}`
}

function escapeData(text: string): string {
  return sanitize(text).replaceAll('%', '%25').replaceAll('\n', '%0A')
}
