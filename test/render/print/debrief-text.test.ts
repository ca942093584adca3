import { expect, it } from 'vitest'
import { paintPlain } from '../../../lib/render/format/paint.ts'
import { unicodeSymbols } from '../../../lib/render/format/symbols.ts'
import { renderBriefReport } from '../../../lib/render/print/brief-report.ts'
import { renderFindings } from '../../../lib/render/print/debrief-text.ts'
import { reportSchema } from '../../../lib/report/report-schema.ts'
import { debrief, debriefedReport } from '../../tui/fakes.ts'
import { plainStyle } from '../style.ts'

function render(changes: object, height = Infinity): string {
  const findings = { ...debrief.findings, ...changes }
  const report = reportSchema.parse({ ...debriefedReport, debrief: { ...debrief, findings } })
  return renderBriefReport(report, {
    width: 80,
    paint: paintPlain,
    symbols: unicodeSymbols,
    base: '/',
    height,
  }).join('\n')
}

const createTable = (rows: number) => ({ columns: [{ heading: 'nodes' }], rows: Array(rows).fill([25]) })

it('suggests only three commands if the report would be taller than the terminal', () => {
  const table = createTable(11)
  expect(render({ table }, 40)).toMatch(/Solutions.*Why flood.*Compare.*Next/s)
  expect(render({ table })).toMatch(/Still breaks.*\n\nSolutions.*\nInterview.*\nNext.*$/)
  expect(render({ table }).split('\n')).toHaveLength(23)
})

it('repeats the verdict only if it would scroll out of view', () => {
  expect(render({}).match(/passed/gi)).toHaveLength(1)
  expect(render({ table: createTable(12) })).toMatch(/Next.*passed/is)
})

it('reads a report that version 1.2.0 saved without a method', () => {
  expect(render({ method: undefined })).toContain('25\n\nStill breaks')
})

it('says why the pass stands, below the figures that seem to contradict it', () => {
  expect(render({ whyPassStands: 'n1 stays up' })).toContain(
    'No faults.\nYour pass stands, because n1 stays up.',
  )
})

it.each([
  [true, 'still works'],
  [false, 'now fails'],
])('reports whether an earlier attack breaks the program: %s', (isBroken, result) => {
  const rematch = { task: '1.1', isBroken, outcome: '' }
  expect(
    renderFindings({ ...debrief, rematch }, plainStyle(80))
      .flat()
      .join(' '),
  ).toContain(`1.1 ${result}`)
})
