import { buildTestCases, type ReporterInput, type ReporterTestCase } from './test-cases.ts'

/** Reports by the Test Anything Protocol, version 14 (https://testanything.org/tap-version-14-specification.html). */
export function renderTap(reports: ReporterInput[]): string[] {
  const points = reports.flatMap((told) => buildTestCases(told).map((one) => ({ told, one })))
  const mistakes = reports.flatMap(({ report }) =>
    report.mistakes.map(({ title, fix }) => comment(`${report.task} Mistake: ${title}. ${fix}`)),
  )
  return [
    'TAP version 14',
    `1..${points.length}`,
    ...points.flatMap(({ told, one }, index) => pointLines(one, index + 1, told)),
    ...mistakes,
  ]
}

function pointLines(
  { name, outcome, message, line }: ReporterTestCase,
  number: number,
  { report, path }: ReporterInput,
): string[] {
  const what = `${number} - ${plainText(`${report.task} ${name}`)}`
  switch (outcome) {
    case 'passed':
      return [`ok ${what}`]
    case 'skipped':
      return [`ok ${what} # SKIP ${plainText(message)}`]
    case 'not won':
      return [`not ok ${what} # TODO gold: ${plainText(message)}`]
    case 'failed':
      // A JSON text is a YAML scalar, whatever is in it.
      return [
        `not ok ${what}`,
        '  ---',
        `  message: ${JSON.stringify(message)}`,
        `  file: ${JSON.stringify(path)}`,
        ...(line === undefined ? [] : [`  line: ${line}`]),
        '  ...',
      ]
  }
}

/** On one line, and without a "#" that would begin a directive. */
function plainText(text: string): string {
  return text.replace(/\s+/g, ' ').replace(/[\\#]/g, '\\$&')
}

const comment = (text: string) => `# ${text.replace(/\s+/g, ' ')}`
