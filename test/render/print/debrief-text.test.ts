import { expect, it } from 'vitest'
import { paintPlain } from '../../../lib/render/format/paint.ts'
import { unicodeSymbols } from '../../../lib/render/format/symbols.ts'
import { renderBriefReport } from '../../../lib/render/print/brief-report.ts'
import { reportSchema } from '../../../lib/report/report-schema.ts'
import { debrief, debriefedReport } from '../../tui/fakes.ts'

function render(changes: object): string {
  const findings = { ...debrief.findings, ...changes }
  const report = reportSchema.parse({ ...debriefedReport, debrief: { ...debrief, findings } })
  return renderBriefReport(report, { width: 80, paint: paintPlain, symbols: unicodeSymbols, base: '/' }).join(
    '\n',
  )
}

it('keeps every link, and repeats the verdict only if it would scroll out of view', () => {
  expect(render({})).toMatch(/Solutions.*Why flood.*Compare.*Next/s)
  expect(render({}).match(/passed/gi)).toHaveLength(1)
  const table = { columns: [{ heading: 'nodes' }], rows: Array(12).fill([25]) }
  expect(render({ table })).toMatch(
    /\n\nYou sent.*\n\n +nodes\n( +25\n)+No faults\.\n\nStill breaks.*\n\nSolutions/,
  )
  expect(render({ table })).toMatch(/Why flood.*Compare.*Next.*passed/is)
})

it('reads a report that version 1.2.0 saved without a method', () => {
  expect(render({ method: undefined })).toContain('25\n\nStill breaks')
})

it('says why the pass stands, below the figures that seem to contradict it', () => {
  expect(render({ whyPassStands: 'n1 stays up' })).toContain(
    'No faults.\nYour pass stands, because n1 stays up.',
  )
})
