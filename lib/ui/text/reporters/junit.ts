import { escapeMarkup } from '../markup.ts'
import { paintPlain } from '../paint.ts'
import { renderReportDetails } from '../report/report-text.ts'
import { unicodeSymbols } from '../symbols.ts'
import { buildTestCases, type ReporterInput, type ReporterTestCase } from './test-cases.ts'

/** A group of cases about one file; `told` is what there is to read besides. */
export type JunitSuite = {
  name: string
  file: string
  durationMs: number
  cases: ReporterTestCase[]
  systemOut: string[]
}

/** Reports as JUnit XML, a suite a task, as GitLab, Jenkins and others read it (https://github.com/testmoapp/junitxml). */
export function renderJunit(reports: ReporterInput[]): string[] {
  return renderJunitSuites(reports.map((told) => buildJunitSuite(told)))
}

/** `whose` stands before the suite's name where there are programs of several people. */
export function buildJunitSuite(told: ReporterInput, whose = ''): JunitSuite {
  const { task, slug, durationMs, mistakes } = told.report
  const explained = renderReportDetails({ ...told.report, problem: '', checks: [], metrics: {} }, pen)
  return {
    ...{ name: `${whose}${task} ${slug}`, file: told.path, durationMs, cases: buildTestCases(told) },
    systemOut: mistakes.length === 0 ? [] : explained.flat(),
  }
}

export function renderJunitSuites(suites: JunitSuite[]): string[] {
  const totals = amounts(suites.flatMap(({ cases }) => cases))
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="workbench"${totals}>`,
    ...suites.flatMap(suiteLines),
    '</testsuites>',
  ]
}

function suiteLines({ name, file, durationMs, cases, systemOut }: JunitSuite): string[] {
  return [
    `<testsuite${attributes({ name, file, time: seconds(durationMs) })}${amounts(cases)}>`,
    ...cases.flatMap((one) => caseLines(one, name, file)),
    ...(systemOut.length === 0 ? [] : [`<system-out>${escapeMarkup(systemOut.join('\n'))}</system-out>`]),
    '</testsuite>',
  ]
}

function caseLines(
  { name, outcome, message, text, line }: ReporterTestCase,
  suite: string,
  file: string,
): string[] {
  const place = line === undefined ? { file } : { file, line: String(line) }
  const head = `<testcase${attributes({ name, classname: suite, ...place })}`
  switch (outcome) {
    case 'passed':
      return [`${head}/>`]
    case 'failed':
      return [`${head}><failure${attributes({ message })}>${escapeMarkup(text)}</failure></testcase>`]
    case 'not won':
    case 'skipped':
      return [`${head}><skipped${attributes({ message })}/></testcase>`]
  }
}

function amounts(cases: ReporterTestCase[]): string {
  const count = (...outcomes: ReporterTestCase['outcome'][]) =>
    String(cases.filter(({ outcome }) => outcomes.includes(outcome)).length)
  return attributes({
    tests: String(cases.length),
    failures: count('failed'),
    errors: '0',
    skipped: count('skipped', 'not won'),
  })
}

function attributes(values: { [name: string]: string }): string {
  return Object.entries(values)
    .map(([name, value]) => ` ${name}="${escapeMarkup(value)}"`)
    .join('')
}

const seconds = (ms: number) => (ms / 1000).toFixed(3)
const pen = { width: 80, paint: paintPlain, symbols: unicodeSymbols }
