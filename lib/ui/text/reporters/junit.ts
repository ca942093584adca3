import { escapeMarkup } from '../../format/markup.ts'
import { paintPlain } from '../../format/paint.ts'
import { unicodeSymbols } from '../../format/symbols.ts'
import { renderReportDetails } from '../report/report-text.ts'
import { buildTestCases, type ReporterInput, type ReporterTestCase } from './test-cases.ts'

export type JunitSuite = {
  name: string
  file: string
  durationMs: number
  cases: ReporterTestCase[]
  systemOut: string[]
}

/** Renders JUnit XML with one suite per task. See https://github.com/testmoapp/junitxml. */
export function renderJunit(reports: ReporterInput[]): string[] {
  return renderJunitSuites(reports.map((input) => buildJunitSuite(input)))
}

/** `namePrefix` identifies the learner in a class report. */
export function buildJunitSuite(input: ReporterInput, namePrefix = ''): JunitSuite {
  const { task, slug, durationMs, mistakes } = input.report
  const details = renderReportDetails(
    { ...input.report, fatalError: '', checks: [], metrics: {} },
    plainStyle,
  )
  return {
    name: `${namePrefix}${task} ${slug}`,
    file: input.path,
    durationMs,
    cases: buildTestCases(input),
    systemOut: mistakes.length === 0 ? [] : details.flat(),
  }
}

export function renderJunitSuites(suites: JunitSuite[]): string[] {
  const totals = formatCounts(suites.flatMap(({ cases }) => cases))
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="workbench"${totals}>`,
    ...suites.flatMap(renderSuite),
    '</testsuites>',
  ]
}

function renderSuite({ name, file, durationMs, cases, systemOut }: JunitSuite): string[] {
  return [
    `<testsuite${formatAttributes({ name, file, time: formatSeconds(durationMs) })}${formatCounts(cases)}>`,
    ...cases.flatMap((testCase) => renderTestCase(testCase, name)),
    ...(systemOut.length === 0 ? [] : [`<system-out>${escapeMarkup(systemOut.join('\n'))}</system-out>`]),
    '</testsuite>',
  ]
}

function renderTestCase(
  { name, outcome, message, text, path: file, line }: ReporterTestCase,
  suite: string,
): string[] {
  const location = line === undefined ? { file } : { file, line: String(line) }
  const openTag = `<testcase${formatAttributes({ name, classname: suite, ...location })}`
  switch (outcome) {
    case 'passed':
      return [`${openTag}/>`]
    case 'failed':
      return [
        `${openTag}><failure${formatAttributes({ message })}>${escapeMarkup(text)}</failure></testcase>`,
      ]
    case 'error':
      return [`${openTag}><error${formatAttributes({ message })}>${escapeMarkup(text)}</error></testcase>`]
    case 'skipped':
      return [`${openTag}><skipped${formatAttributes({ message })}/></testcase>`]
  }
}

function formatCounts(cases: ReporterTestCase[]): string {
  const count = (wanted: ReporterTestCase['outcome']) =>
    String(cases.filter(({ outcome }) => outcome === wanted).length)
  return formatAttributes({
    tests: String(cases.length),
    failures: count('failed'),
    errors: count('error'),
    skipped: count('skipped'),
  })
}

function formatAttributes(values: { [name: string]: string }): string {
  return Object.entries(values)
    .map(([name, value]) => ` ${name}="${escapeMarkup(value)}"`)
    .join('')
}

const formatSeconds = (ms: number) => (ms / 1000).toFixed(3)
const plainStyle = { width: 80, paint: paintPlain, symbols: unicodeSymbols }
