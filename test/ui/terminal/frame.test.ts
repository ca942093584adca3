import fc from 'fast-check'
import stringWidth from 'string-width'
import { describe, expect, it } from 'vitest'
import { allTasks } from '../../../lib/course/track/load.ts'
import { createCache } from '../../../lib/ui/terminal/cache.ts'
import { frameOf, spokenFrameOf } from '../../../lib/ui/terminal/frame.ts'
import type { ScreenContext } from '../../../lib/ui/terminal/screen-view.ts'
import { createSession } from '../../../lib/ui/terminal/session.ts'
import type { TerminalSize } from '../../../lib/ui/terminal/state.ts'
import { loadMarkdownRenderer } from '../../../lib/ui/text/markdown.ts'
import { paintAnsi, paintPlain } from '../../../lib/ui/text/paint.ts'
import { asciiSymbols, screenReaderSymbols, unicodeSymbols } from '../../../lib/ui/text/symbols.ts'
import { brokenReport, passedReport, violatedReport } from '../text/report/reports.ts'
import { fakeServices, gradeAtOnce, manualClock } from './fakes.ts'
import { track } from './track.ts'

const render = await loadMarkdownRenderer()
const tools: ScreenContext = {
  paint: paintPlain,
  symbols: unicodeSymbols,
  render,
  base: '/home/ada',
  isScreenReader: false,
  remember: createCache(),
}

function begin(size: TerminalSize, given: Partial<ScreenContext> = {}, report = violatedReport) {
  const clock = manualClock()
  const services = fakeServices({ clock, grade: async (_task, onEvent) => gradeAtOnce(report, onEvent) })
  const session = createSession(services, {
    ...{
      size,
      tools: { ...tools, remember: createCache(), ...given },
      onChange: () => {},
      onLeave: () => {},
    },
  })
  return { session, clock }
}

const frame = (size: TerminalSize, ...keys: string[]) => {
  const { session, clock } = begin(size)
  for (const key of keys) key === 'wait' ? clock.pass(5000) : session.press(key)
  return frameOf(session.state, session.tools).join('\n')
}

const medium = { columns: 80, rows: 24 }
const small = { columns: 40, rows: 12 }
const large = { columns: 120, rows: 40 }

describe('a frame', () => {
  const keys = [
    'up',
    'down',
    'enter',
    'esc',
    '/',
    'q',
    't',
    'r',
    '?',
    'g',
    'h',
    'w',
    'tab',
    'm',
    'space',
    'left',
    'right',
    'page-down',
    'end',
    'home',
    'backspace',
    'f',
    'l',
    'p',
    '+',
  ]
  const steps = fc.array(
    fc.oneof(
      { weight: 6, arbitrary: fc.constantFrom(...keys) },
      {
        weight: 1,
        arbitrary: fc.record({
          columns: fc.integer({ min: 1, max: 150 }),
          rows: fc.integer({ min: 1, max: 50 }),
        }),
      },
      { weight: 2, arbitrary: fc.integer({ min: 1, max: 700 }) },
    ),
    { maxLength: 25 },
  )
  const reports = fc.constantFrom(passedReport, violatedReport, brokenReport)
  const looks = fc.constantFrom<Partial<ScreenContext>>({}, { paint: paintAnsi }, { symbols: asciiSymbols })

  it('is one line lower than the terminal and no wider, whatever is pressed and however large that is', () => {
    fc.assert(
      fc.property(steps, reports, looks, (given, report, look) => {
        const { session, clock } = begin(medium, look, report)
        for (const step of given) {
          if (typeof step === 'string') session.press(step)
          else if (typeof step === 'number') clock.pass(step)
          else session.resize(step)
          const { columns, rows } = session.state.size
          const lines = frameOf(session.state, session.tools)
          expect(lines).toHaveLength(Math.max(1, rows - 1))
          expect(Math.max(...lines.map((line) => stringWidth(line)))).toBeLessThanOrEqual(columns)
        }
      }),
      { numRuns: 60, seed: 1 },
    )
  })

  it('for the ear is no higher either', () => {
    fc.assert(
      fc.property(steps, (given) => {
        const { session, clock } = begin(medium, { isScreenReader: true, symbols: screenReaderSymbols })
        for (const step of given) {
          if (typeof step === 'string') session.press(step)
          else if (typeof step === 'number') clock.pass(step)
          else session.resize(step)
          const { columns, rows } = session.state.size
          const lines = spokenFrameOf(session.state, session.tools)
          expect(lines.length).toBeLessThanOrEqual(Math.max(1, rows - 1))
          expect(Math.max(...lines.map((line) => stringWidth(line)))).toBeLessThanOrEqual(columns)
        }
      }),
      { numRuns: 30, seed: 2 },
    )
  })
})

describe('the list', () => {
  const total = track.tasks.length

  it('marks the task at the cursor by more than colour', () => {
    expect(frame(medium, 'down')).toMatch(/^▸ +1\.2 Build Flat Tree/m)
  })

  it('says what is cut off above and below', () => {
    const text = frame(small, ...Array(10).fill('down'))
    expect(text).toMatch(/^ +↑ \d+ more$/m)
    expect(text).toMatch(/^ +↓ \d+ more$/m)
    const hidden = [...text.matchAll(/(\d+) more/g)].reduce((sum, [, count]) => sum + Number(count), 0)
    const shown = text.split('\n').filter((line) => /^.{0,5}\d\.\d |^\d [A-Z]/.test(line)).length
    expect(hidden + shown).toBe(allTasks(track).length + track.subtracks.length)
  })

  it('says what there is to know of the task at the cursor', () => {
    expect(frame(medium, 'down')).toMatch(/^tree-topology · intermediate · builds on 1\.1$/m)
  })

  it('shows the query and how many tasks it leaves', () => {
    expect(frame(medium, '/', 't', 'r', 'e', 'e')).toMatch(new RegExp(`^/ tree +4 of ${total}$`, 'm'))
  })

  it('has the warm-up above the track, and counts it for nothing', () => {
    const text = frame(medium, 'up')
    expect(text).toMatch(/^0 Warm-up\n▸ +0\.1 Echo What You Are Sent .*\n1 Naive broadcast$/m)
    expect(text).toContain(`0 of ${total} passed`)
    expect(frame(medium, '/', 'e', 'c', 'h')).toMatch(
      new RegExp(`^/ ech +0 of ${total}, and 1 optional$`, 'm'),
    )
  })

  it('is not empty where nothing is found', () => {
    expect(frame(medium, '/', 'z', 'z')).toContain('No task has these words')
  })
})

describe('a task', () => {
  it('shows what to build and what is graded, and below it file, attempts and hints', () => {
    const text = frame(medium, 'enter')
    expect(text).toContain(' n3 ── n4')
    expect(text).toMatch(/^ {2}· Every value reaches every node {2}· Traffic stops when idle$/m)
    expect(text).toMatch(/^ {2}· Replies to every request {3}★ Never back to the sender$/m)
    expect(text).toMatch(/^\S*\/1-basic-broadcast\.ts {2}2 attempts · hint 0 of 3$/m)
  })

  it('shows its details with tab, and the overview again', () => {
    const text = frame(medium, 'enter', 'tab')
    expect(text).toContain('## Details')
    expect(text).not.toContain('n3 ── n4')
    expect(text).toMatch(/lines 1 to \d+ of \d+ +↓$/m)
    expect(frame(medium, 'enter', 'tab', 'tab')).toBe(frame(medium, 'enter'))
  })

  it('brings the hint just asked for into view', () => {
    expect(frame(small, 'enter', 'h', 'h')).toContain('Hint 2 of 3')
  })

  it('says that its text is on its way while it is', () => {
    const { session } = begin(medium, { render: undefined })
    session.press('enter')
    expect(frameOf(session.state, session.tools).join('\n')).toContain('Reading the task…')
    session.bring(render)
    expect(frameOf(session.state, session.tools).join('\n')).toContain('── What is graded ──')
  })
})

describe('the list of keys', () => {
  it('says what each does, and why it does nothing now', () => {
    const text = frame(large, 'enter', '?')
    expect(text).toContain('g       Grade your program.')
    expect(text).toContain('Not now: There is no result yet; g grades your program.')
  })
})

describe('a notice', () => {
  it('takes as many lines as it needs', () => {
    const { session } = begin(small)
    session.say('The disk is full. Free some space and try again; your progress is not lost.')
    const text = frameOf(session.state, session.tools).join(' ').replace(/\s+/g, ' ')
    expect(text).toContain('Free some space and try again; your progress is not lost.')
  })
})
