import { buildTestCases, type ReporterInput, type ReporterTestCase } from './test-cases.ts'

/** Renders TAP 14. See https://testanything.org/tap-version-14-specification.html. */
export function renderTap(reports: ReporterInput[]): string[] {
  const points = reports.flatMap((input) => buildTestCases(input).map((testCase) => ({ input, testCase })))
  const mistakes = reports.flatMap(({ report }) =>
    report.mistakes.map(({ title, fix }) => formatComment(`${report.task} Likely cause: ${title}. ${fix}`)),
  )
  return [
    'TAP version 14',
    `1..${points.length}`,
    ...points.flatMap(({ input, testCase }, index) => renderTestPoint(testCase, index + 1, input)),
    ...mistakes,
  ]
}

function renderTestPoint(
  { name, outcome, message, path, line }: ReporterTestCase,
  number: number,
  { report }: ReporterInput,
): string[] {
  const description = `${number} - ${escapeTap(`${report.task} ${name}`)}`
  switch (outcome) {
    case 'passed':
      return [`ok ${description}`]
    case 'skipped':
      return [`ok ${description} # SKIP ${escapeTap(message)}`]
    case 'star-missed':
      return [`not ok ${description} # TODO star: ${escapeTap(message)}`]
    case 'failed':
      // Every JSON string is a valid YAML scalar.
      return [
        `not ok ${description}`,
        '  ---',
        `  message: ${JSON.stringify(message)}`,
        `  file: ${JSON.stringify(path)}`,
        ...(line === undefined ? [] : [`  line: ${line}`]),
        '  ...',
      ]
  }
}

/** Collapses line breaks and escapes "#", which would start a directive. */
function escapeTap(text: string): string {
  return text.replace(/\s+/g, ' ').replace(/[\\#]/g, '\\$&')
}

const formatComment = (text: string) => `# ${text.replace(/\s+/g, ' ')}`
