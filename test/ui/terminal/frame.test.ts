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

describe('a run', () => {
  const graded = ['enter', 'g']
  const body = (size: TerminalSize, ...keys: string[]) => frame(size, ...graded, ...keys)

  it('that fails stands still where it is wrong, beside why, the node in question and its messages', () => {
    const text = body(large)
    expect(text).toContain('at 40 ms · 0 of 6 know 42')
    expect(text).toContain('│ ✗ Traffic stops when idle')
    expect(text).toContain('▸ 4 0.02 s  n1 sent 42 to n2 again')
    expect(text).toContain('│ n1 at 40 ms')
    expect(text).toContain('✗  40 ms  FAILED from here on: Traffic stops when idle')
    expect(body(large, 'wait')).toBe(text)
  })

  it('that fails quotes the rule that it breaks, where that has room', () => {
    const rule = 'From 2 s after the last request on, no message goes between nodes.'
    const checks = violatedReport.checks.map((check) => ({ ...check, rule }))
    const shown = (size: TerminalSize) => {
      const { session } = begin(size, {}, { ...violatedReport, checks })
      for (const key of graded) session.press(key)
      return frameOf(session.state, session.tools).join('\n')
    }
    expect(shown(large)).toMatch(/│ ✗ Traffic stops when idle *\n.*│ {3}Rule: From 2 s after/)
    expect(shown(small)).toBe(frame(small, ...graded))
  })

  it('has a mark for each run of the grading', () => {
    expect(body(medium)).toMatch(/^✓{8}✗✓{3} {2}3: ring-of-6, seed 3 +value 42$/m)
  })

  it('goes to the moment of a step of the explanation, and to that of the next', () => {
    expect(body(medium, '2')).toContain('▸ 2 0.01 s  n1 sent 42 to n2')
    expect(body(medium, '2', 'b')).toContain('▸ 4 0.02 s  n1 sent 42 to n2 again')
    expect(body(medium, 'end')).toContain('at 5.100 s · 6 of 6 know 42')
  })

  it('is shown without what has no room, which tab goes through', () => {
    expect(body(medium)).not.toContain('knows  nothing')
    expect(body(medium, 'tab')).toContain('knows  nothing')
    expect(body(medium, 'tab', 'tab')).toContain('c*   n1')
    expect(body(medium, 'tab', 'tab', 'tab')).toContain('Not yet: 1 of 3 checks failed')
    expect(body(medium, 'tab', 'tab', 'tab', 'tab')).toBe(body(medium))
  })

  it('in a small window is one step and one node', () => {
    const text = body(small)
    expect(text).toContain('▸ 4 0.02 s  n1 sent 42 to n2 again')
    expect(text).toContain('n1 at 40 ms')
    expect(text).not.toContain('○n6')
  })

  it('that passes is played once', () => {
    const { session, clock } = begin(large, {}, passedReport)
    const shown = () => frameOf(session.state, session.tools).join('\n')
    for (const key of graded) session.press(key)
    expect(shown()).toContain('at 100 ms · 1 of 6 know 42')
    expect(shown()).toContain('▶ playing')
    clock.pass(5000)
    expect(shown()).toContain('at 130 ms · 6 of 6 know 42')
    expect(shown()).not.toContain('playing')
  })

  it.each([small, medium, large])(
    'stays in view with the hint just asked for, and what it is for',
    (size) => {
      const text = body(size, 'h')
      expect(text).toContain('at 40 ms · 0 of 6 know 42')
      expect(text).toContain('For ✗ Traffic stops when idle')
      expect(text).toMatch(/^(.*│ )?Hint 3 of 3/m)
      expect(body(size, 'h', 'h', 'h', 'tab', 'h')).toContain('Hint 3 of 3')
    },
  )

  it('stays in view with the messages of the moment, whole', () => {
    const text = body(large, 'end', 'left', 'enter')
    expect(text).toContain('at 130 ms · 6 of 6 know 42')
    expect(text).toContain('n3 → n4, sent at 120 ms, arrived at 130 ms')
    expect(text).toMatch(/│ +"message": 42/)
    expect(body(large, 'end', 'left', 'enter', 'left')).toContain('n2 → n3, sent at 110 ms')
    expect(body(large, 'enter', 'enter')).toBe(body(large))
  })

  it('names no command for what has a key here', () => {
    expect(body(large, 'tab')).toContain('Mistake  Missing deduplication')
    expect(body(large, 'tab')).not.toContain('npx workbench')
  })
})

describe('the messages of a run', () => {
  const played = ['enter', 'g', 'end', 'm']

  it('stand as arrows below the line that says which run it is, with the moment from which it is wrong', () => {
    const lines = frame(medium, ...played).split('\n')
    expect(lines[2]).toMatch(/ring-of-6, seed 3 +value 42$/)
    expect(lines[3]).toBe('          c*   n1   n2   n3   n4   n5   n6')
    expect(lines[4]).toBe('✗  40 ms  FAILED from here on: Traffic stops when idle')
    expect(lines).toContain('  110 ms  │    •────→    │    │    │    │    broadcast 42; n2 learns 42')
  })

  it('are marked when they belong to the last step, and stand there before', () => {
    const arrows = (...keys: string[]) =>
      frame(medium, 'enter', 'g', 'm', ...keys)
        .split('\n')
        .filter((line) => line.startsWith('▸') && line.includes('broadcast 42'))
        .map((line) => `${line.slice(2, 8)} ${line.slice(line.search(/\S+ learns/))}`)
    expect(frame(medium, 'enter', 'g', 'm')).toContain('broadcast 42; n1 learns 42')
    expect(arrows()).toEqual([])
    expect(arrows('right')).toEqual(['100 ms n1 learns 42'])
    expect(arrows('right', 'right')).toEqual(['110 ms n6 learns 42', '110 ms n2 learns 42'])
    expect(arrows('right', 'right', 'left')).toEqual(arrows('right'))
  })

  it('give way to the run with the same key', () => {
    expect(frame(medium, 'enter', 'g', 'm', 'm')).toBe(frame(medium, 'enter', 'g'))
  })

  it('scroll, and say how far', () => {
    const latest = frame(small, ...played)
    expect(latest).toMatch(/lines (\d+) to (\d+) of \2 ↑/)
    expect(frame(small, ...played, 'up', 'page-up', 'page-up')).toMatch(/lines 1 to \d of \d+ +↓/)
    expect(frame(small, ...played, 'down')).toBe(latest)
  })

  it('can be drawn with the letters of a typewriter', () => {
    const { session } = begin(medium, { symbols: asciiSymbols })
    for (const key of played) session.press(key)
    const pane = frameOf(session.state, session.tools).slice(2, -2).join('\n')
    expect(pane).toContain('  110 ms  |    *---->    |    |    |    |    broadcast 42; n2 learns 42')
    expect(pane).toMatch(/^[ -~\n]*$/)
  })

  it('are read out as sentences, from the one that was stepped to', () => {
    const { session } = begin(medium, { isScreenReader: true, symbols: screenReaderSymbols })
    const isScreenReader = () => spokenFrameOf(session.state, session.tools).join('\n')
    for (const key of ['enter', 'g', 'm']) session.press(key)
    expect(isScreenReader()).toContain('Now, at 40 ms: FAILED from here on: Traffic stops when idle.')
    session.press('right')
    session.press('right')
    expect(isScreenReader()).toMatch(/Now, at 110 ms, n1 to n2: broadcast 42; n2 learns 42\.$/m)
    expect(isScreenReader()).not.toContain('At 100 ms, c1')
  })
})

describe('our solution', () => {
  it('stands beside the program that passed, or alone where there is no room, and tab leaves it', () => {
    const shown = (size: TerminalSize, ...keys: string[]) => {
      const { session } = begin(size, {}, passedReport)
      for (const key of ['enter', 'g', 's', ...keys]) session.press(key)
      return frameOf(session.state, session.tools).join('\n')
    }
    expect(shown(large)).toMatch(/export const mine = 1 +│ export const ours = 2/)
    expect(shown(medium)).toContain('export const ours = 2')
    expect(shown(medium)).not.toContain('mine')
    expect(shown(medium, 'tab')).not.toContain('ours')
  })

  it('waits until then', () => {
    expect(frame(medium, 'enter', 'g', 's')).toContain('Our solution is shown once you have passed')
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
