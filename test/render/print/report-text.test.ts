import { join } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { describe, expect, it } from 'vitest'
import { paintAnsi, paintPlain } from '../../../lib/render/format/paint.ts'
import { asciiSymbols } from '../../../lib/render/format/symbols.ts'
import { formatPath } from '../../../lib/render/format/text.ts'
import { renderReport } from '../../../lib/render/print/report-text.ts'
import type { Report } from '../../../lib/report/report.ts'
import { findOverflowingLines } from '../overflow.ts'
import { brokenReport, explainedReport, passedReport, violatedReport } from '../reports.ts'
import { plainStyle } from '../style.ts'

const createStyle = (width: number) => ({ ...plainStyle(width), base: '/home/ada' })
const render = (report: Report, width = 80) => renderReport(report, createStyle(width)).join('\n')

describe('a passing report', () => {
  it('starts with the verdict, stars and file', () => {
    expect(render(passedReport).split('\n').slice(0, 2)).toEqual([
      '✓ 1.1 Passed: all 3 checks hold. (412 ms) ★',
      'gossip-workspace/1-naive-broadcast/1-basic-broadcast.ts',
    ])
  })

  it("names the faults that weren't injected", () => {
    const text = render({ ...passedReport, realTime: { scenarios: 1, of: 2, uninjectedFaults: ['pause'] } })
    expect(text).toContain("Pauses weren't injected")
    expect(text).not.toContain('Clock skew')
  })

  it('says what a real-time pass left untested, and how to test it', () => {
    const omitted = { titles: ['A lossy grid.'], limits: ['900 values'], generatedRuns: 7 }
    const realTime = { scenarios: 1, of: 2, uninjectedFaults: [], omitted }
    expect(render({ ...passedReport, realTime })).toMatch(
      /Not tested:.*A lossy grid.*900 values.*7 randomized runs.*grade 1.1 --file/s,
    )
    expect(render({ ...violatedReport, realTime })).not.toContain('Not tested')
  })

  it('puts a check and its message on one line if they fit', () => {
    const check = '✓ passed      Every value reaches every node and stays'
    const measured = '20 values on 25 nodes, each within 80 ms.'
    expect(render(passedReport, 100)).toContain(`${check}  ${measured}`)
    expect(render(passedReport, 80)).toContain(`${check}\n              ${measured}`)
  })

  it('marks stars with a glyph and a label', () => {
    expect(render(passedReport)).toContain('★ star        Exactly 2E−(n−1) forwards per value')
  })

  it('ends with a table of metrics', () => {
    expect(render(passedReport).split('\n').slice(-4)).toEqual([
      'Measured',
      '  server messages  1,204',
      '  msgs per op       30.1',
      '  max propagation  80 ms',
    ])
  })
})

describe('a failing report', () => {
  it.each([
    ['the first step and its time', '1.  0 ms  c1 broadcast 42 to n1.\n'],
    ['the next step and its time', '2. 10 ms  n1 sent 42 to n2.\n'],
    ['an unshrunk run without calling it the smallest', 'Failing run: ring-of-6, seed 3.'],
    ['the replay command', 'Replay it: npx workbench replay 1.1-ring-of-6-3'],
    ['the mistake', 'Likely cause: Missing deduplication. Keep a Set'],
  ])('shows %s', (_, text) => {
    expect(render(violatedReport)).toContain(text)
  })

  it('lists failures and diagnoses before the other checks', () => {
    const order = [
      '✗ Traffic stops',
      'Likely cause',
      'Observed',
      'Replay it',
      '✓ passed',
      'no star',
      "didn't run",
      'Measured',
    ]
    const offsets = order.map((word) => render(explainedReport).indexOf(word))
    expect(offsets).toEqual([...offsets].sort((a, b) => a - b))
    expect(offsets).not.toContain(-1)
  })

  it('tells an explained failure once', () => {
    const parts = ['Traffic stops', 'A client broadcast', 'c1 broadcast 42', 'forward(value)', 'Keep a Set']
    for (const part of parts) expect(render(explainedReport).split(part)).toHaveLength(2)
  })

  it("quotes a failed check's rule above its message", () => {
    const rule = 'After the last request no message goes between nodes.'
    const checks = violatedReport.checks.map((check) => ({ ...check, rule }))
    expect(render({ ...violatedReport, checks })).toContain(
      `✗ FAILED  Traffic stops when idle\n          Rule: ${rule}\n          A client broadcast 42`,
    )
    expect(render(violatedReport)).not.toContain('Rule:')
  })

  it('renders a failed check that has no steps', () => {
    const checks = violatedReport.checks.map(({ steps: _, ...check }) => check)
    expect(render({ ...violatedReport, checks })).toContain('A client broadcast 42')
  })
})

describe('a report with a fatal error', () => {
  it('shows the error and a code frame', () => {
    expect(render(brokenReport)).toMatch(/seen is\s+not defined\./)
    expect(render(brokenReport)).toContain('> 7 |   seen.add(message)\n    |   ^')
  })

  it('strips terminal escape sequences', () => {
    const fatalError = 'threw \u001b[2J\u001b]0;owned\u0007here'
    const lines = renderReport(
      { ...brokenReport, fatalError, frame: '\u001b[31m> 1 |\tbad' },
      createStyle(80),
    )
    // biome-ignore lint/suspicious/noControlCharactersInRegex: asserts their absence
    expect(lines.join('\n')).not.toMatch(/[\u0000-\u0009\u000b-\u001f]/)
  })
})

describe('wrapping', () => {
  it.each([40, 80, 120])('fits %i columns without losing text', (width) => {
    for (const report of [passedReport, violatedReport, explainedReport, brokenReport]) {
      for (const paint of [paintPlain, paintAnsi]) {
        const lines = renderReport(report, { ...createStyle(width), paint })
        expect(findOverflowingLines(lines, width)).toEqual([])
      }
    }
    const words = render(violatedReport, width).replace(/\s+/g, ' ')
    expect(words).toContain('instead n2 sent the 50,000th at 812 ms, and the run was ended there.')
    expect(words).toContain('and forward a value only when it is not in it.')
  })
})

describe('the replay command', () => {
  const fileArg = 'solutions/1-naive-broadcast/1-basic-broadcast/mistakes/no-dedup.ts'

  it('moves to its own line instead of wrapping, so that it can be copied', () => {
    const lines = renderReport(violatedReport, { ...createStyle(60), fileArg }).map((line) => line.trim())
    const labelIndex = lines.indexOf('Replay it:')
    expect(lines[labelIndex + 1]).toBe(`npx workbench replay 1.1-ring-of-6-3 --file ${fileArg}`)
  })

  it('follows its label if it fits', () => {
    expect(render(violatedReport, 60)).toContain('  Replay it: npx workbench replay 1.1-ring-of-6-3\n')
  })
})

describe('color', () => {
  it('does not change the text', () => {
    const options = { ...createStyle(80), symbols: asciiSymbols }
    const painted = renderReport(violatedReport, { ...options, paint: paintAnsi })
    expect(painted.map(stripVTControlCharacters)).toEqual(renderReport(violatedReport, options))
  })
})

describe('formatPath', () => {
  it('is relative inside the base directory and absolute outside it', () => {
    expect(formatPath('/home/ada/a/b.ts', '/home/ada')).toBe(join('a', 'b.ts'))
    expect(formatPath('/tmp/b.ts', '/home/ada')).toBe('/tmp/b.ts')
  })
})
