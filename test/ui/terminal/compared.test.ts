import { describe, expect, it } from 'vitest'
import { step } from '../../../lib/grading/checks/steps.ts'
import type { GradeEvent } from '../../../lib/grading/grade/grade-event.ts'
import type { CheckResult, Report } from '../../../lib/grading/grade/report.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { createCache } from '../../../lib/ui/terminal/cache.ts'
import { frameOf, spokenFrameOf } from '../../../lib/ui/terminal/frame.ts'
import { createSession } from '../../../lib/ui/terminal/session.ts'
import { paintPlain } from '../../../lib/ui/text/paint.ts'
import { screenReaderSymbols, unicodeSymbols } from '../../../lib/ui/text/symbols.ts'
import { broadcast, floodTrace, line } from '../text/flood.ts'
import { passedReport, violatedReport } from '../text/report/reports.ts'
import { fakeServices } from './fakes.ts'

const given = { scenario: 'line-of-2', seed: 1 }
const request = [broadcast(100, 'n1', 42)]
/** n1 has not heard that n2 is its neighbour. */
const old = floodTrace({ n1: [], n2: ['n1'] }, request, given)
const mended = floodTrace(line(2), request, given)
const known: CheckResult = {
  ...{ id: 'known', name: 'Every value arrives', required: true, status: 'failed', at: 100, ...given },
  message: 'n2 never learns 42.',
  chain: [],
  steps: [step.neverSent(100, 'n1', 'n2', 42)],
}

function reportOf(checks: CheckResult[]): Report {
  const isPassed = !checks.some(({ required }) => required)
  return isPassed ? { ...passedReport, checks } : { ...violatedReport, checks, mistakes: [] }
}

/** The program is graded, and once more after a change: then the run that was looked at is run first. */
async function gradedTwice(
  again: Trace,
  failed: CheckResult[],
  { size = { columns: 80, rows: 24 }, isScreenReader = false, seen = known } = {},
) {
  const first: GradeEvent[] = [{ kind: 'run', done: 1, runs: 1, trace: old, failed: [seen] }]
  const second: GradeEvent[] = [
    { kind: 'again', id: 'x', trace: again, failed },
    { kind: 'run', done: 1, runs: 1, trace: again, failed },
  ]
  const attempts = [
    { events: first, report: reportOf([seen]), exhibit: old },
    { events: second, report: reportOf(failed), exhibit: again },
  ]
  const services = fakeServices({
    async grade(_task, onEvent) {
      const { events, report, exhibit } = attempts.shift() ?? {
        events: [],
        report: passedReport,
        exhibit: old,
      }
      onEvent({ kind: 'planned', checks: [], runs: 1 })
      for (const event of [...events, { kind: 'done', report, featuredRun: exhibit } as const]) onEvent(event)
      return report
    },
  })
  const symbols = isScreenReader ? screenReaderSymbols : unicodeSymbols
  const tools = {
    paint: paintPlain,
    symbols,
    render: undefined,
    base: '/',
    isScreenReader,
    remember: createCache(),
  }
  const session = createSession(services, { size, tools, onChange: () => {}, onLeave: () => {} })
  for (const key of ['enter', 'g', ...(seen.required ? [] : [']']), 'r']) {
    session.press(key)
    await new Promise((resolve) => setImmediate(resolve))
  }
  return (...keys: string[]) => {
    for (const key of keys) session.press(key)
    return (isScreenReader ? spokenFrameOf : frameOf)(session.state, session.tools).join('\n')
  }
}

describe('a run that was seen to fail, when the program is graded again', () => {
  it('stands beside itself at the same moment, and both go on together', async () => {
    const shown = await gradedTwice(mended, [])
    expect(shown()).toMatch(/^Before, at 100 ms · 1 of 2 know 42 +│ Now · 1 of 2 know 42 · 1 in flight$/m)
    expect(shown()).toMatch(/^◆n1╌+∅╌+⊘n2 +│ ◆n1▸━+○n2$/m)
    expect(shown()).toContain('│ ✓ This run holds now.')
    expect(shown()).toContain('Passed')
    expect(shown('right')).toMatch(/^◆n1╌+∅╌+⊘n2 +│ ◆n1━+◉n2$/m)
  })

  it('is told to fail still, or by which other check', async () => {
    const still = await gradedTwice(
      floodTrace({ n1: [], n2: [] }, [...request, broadcast(200, 'n2', 7)], given),
      [known],
    )
    expect(still()).toMatch(/✗ Every value arrives +│ ✗ Every value arrives/)
    const silent = { ...known, id: 'silent', name: 'Traffic stops when idle' }
    expect((await gradedTwice(mended, [silent]))()).toMatch(/✗ Every value arrives +│ ✗ The network falls/)
  })

  it('stands alone where the change made no difference to it', async () => {
    const shown = await gradedTwice({ ...old }, [known])
    expect(shown()).toContain('▸ 1 0.10 s  n1 never sent 42 to n2.')
    expect(shown()).not.toContain('Before')
  })

  it('that the program ended is not told to hold', async () => {
    const end = { kind: 'threw', at: 0, node: 'n1', while: '', error: '', stack: '' } as const
    const shown = await gradedTwice({ ...mended, events: [], end }, [])
    expect(shown()).toContain('✗ This run does not come to its end')
    expect(shown()).toMatch(/^◆n1╌+∅╌+⊘n2 +│ ○n1─+○n2$/m)
  })

  it('stands below itself in a narrow window, and is read out one after the other', async () => {
    const narrow = await gradedTwice(mended, [], { size: { columns: 40, rows: 12 } })
    expect(narrow()).toMatch(/^Before.*\n◆n1╌+∅╌+⊘n2\n.*\nNow.*\n◆n1▸━+○n2$/m)
    const heard = await gradedTwice(mended, [], { isScreenReader: true })
    expect(heard()).toMatch(/Before, 1 of 2 know 42\nThis run holds now/)
  })

  it('is told to miss the star still that was looked at', async () => {
    const star = { ...known, id: 'gold', name: 'Few messages', required: false }
    const more = floodTrace(line(2), [...request, broadcast(200, 'n2', 7)], given)
    const shown = await gradedTwice(more, [star], { seen: star })
    expect(shown()).toMatch(/☆ Few messages +│ ☆ Few messages/)
  })

  it('leaves the screen to the next failure that is asked for', async () => {
    const shown = await gradedTwice(mended, [{ ...known, id: 'silent' }])
    expect(shown(']')).not.toContain('Before')
  })
})
