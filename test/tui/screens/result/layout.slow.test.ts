import path from 'node:path'
import stringWidth from 'string-width'
import { assert, expect, it } from 'vitest'
import { hasPropagation } from '../../../../lib/analysis/propagation/network-view.ts'
import { allTasks } from '../../../../lib/course/track/load.ts'
import { listPrograms } from '../../../../lib/course/track/solutions.ts'
import { buildViewerFrame } from '../../../../lib/render/viewer/table-view.ts'
import type { RunViewerState } from '../../../../lib/render/viewer/viewer-state.ts'
import type { Report } from '../../../../lib/report/report.ts'
import type { TerminalSize } from '../../../../lib/tui/kit/store/state.ts'
import { listTabs, type RunState, type RunTab } from '../../../../lib/tui/screens/run/state.ts'
import { findCell } from '../../../support/frames.ts'
import { inspect } from '../../start-session.ts'
import { setUpGrading, track, waitForStepper } from './grade-mistake.ts'
import { renderGraded } from './render-graded.ts'

const gradeMistake = setUpGrading()

/** By default, only the first mistake of these tasks is tested. Set ALL_MISTAKES=1 to test every mistake. */
const sampledTasks = ['0.1', '1.1', '1.5', '3.2', '4.4', '5.1']
const mistakes = allTasks(track).flatMap((task) =>
  listPrograms(task, 'mistakes')
    .filter(
      (_, index) => process.env.ALL_MISTAKES === '1' || (index === 0 && sampledTasks.includes(task.number)),
    )
    .map((file) => ({ task: task.number, name: path.parse(file).name })),
)

it.each(['merge-drops-siblings', 'overwrites-siblings'])(
  '4.4 %s: the table shows the lost write',
  async (name) => {
    const { events } = await gradeMistake('4.4', name)
    const { session, press } = await renderGraded([events])
    const viewer = inspect(session).run?.viewer
    assert(viewer)
    const frame = buildViewerFrame(viewer, 'overview', 12)
    const [worst] = frame.marks
    assert(worst)
    expect(worst).toMatchObject({ label: '"cart"', nodes: ['n1'] })
    expect(findCell(frame, viewer.node, worst.label).status).toBe('wrong')
    expect(await press('tab')).toMatch(
      name === 'overwrites-siblings'
        ? /Expected for "cart" at n1:.*"brown/s
        : /Expected for "cart" at n1:.*"milk"/s,
    )
  },
)

it.each(mistakes)(
  '$task $name: every tab stays inside its pane and marks overflow',
  async ({ task, name }) => {
    const { events, report, recordCode } = await gradeMistake(task, name)
    for (const size of [
      { columns: 80, rows: 24 },
      { columns: 120, rows: 40 },
    ]) {
      const { session, press, text } = await renderGraded([events], size, { recordCode })
      const { viewer, why } = inspect(session).run ?? {}
      assert(viewer?.focus)
      // Only a crash's summary has a border.
      const shown = why ? compact(text()) : readPanes(text())[0]
      expect(shown, text()).toContain(compact(why?.explanation.headline ?? report.fatalError))
      const [cause] = report.mistakes
      assert(cause)
      const lead = cause.unusualData ? `${cause.evidence} Usual fix:` : `${cause.title}.`
      expect(shown, text()).toContain(compact(`${lead} ${cause.fix}`))
      if (why) expect(shown, text()).toContain('▸')
      for (const tab of listTabs(inspect(session).run as RunState)) {
        const frame = text()
        expect(frame).toContain(`[${tab}]`)
        expectToFit(frame, size)
        expect(frame.split('\n').at(-1)).toMatch(/e edit.*tab view.*: actions/)
        const [pane = ''] = readPanes(frame)
        if (!/[↑↓←→]\d+more|\dnodes?(above|below)/.test(pane))
          for (const content of listContents(tab, viewer, report))
            expect(pane, frame).toContain(compact(content))
        await press('tab')
      }
      await press('enter')
      await waitForStepper(session)
      if (viewer.network.trace.end.kind === 'finished')
        expect(inspect(session).stepper?.code.kind).toBe('recorded')
      expectToFit(await press(), size)
    }
  },
)

function expectToFit(frame: string, { rows, columns }: TerminalSize): void {
  const lines = frame.split('\n')
  expect(lines, frame).toHaveLength(rows - 1)
  expect(Math.max(...lines.map((line) => stringWidth(line))), frame).toBeLessThanOrEqual(columns)
}

/** The text that a tab must show in full unless it has an overflow marker. */
function listContents(tab: RunTab, { network }: RunViewerState, report: Report): string[] {
  switch (tab) {
    case 'Table':
      return hasPropagation(network) ? network.propagation.nodes : []
    case 'Why':
    case 'Debrief':
    case 'Network':
      return []
    case 'Logs':
      return network.trace.events.flatMap((event) => (event.kind === 'log' ? event.text : []))
    case 'Checks':
      // A long name wraps around the status column.
      return report.checks.flatMap(({ name, status, message }) => [
        ...name.split(' '),
        status === 'passed' ? status : message,
      ])
  }
}

/** Returns each pane's text without whitespace, and fails if any border is broken. */
function readPanes(frame: string): string[] {
  // One character per column, so that indexes line up across rows.
  const lines = frame
    .split('\n')
    .map((line) => [...line].flatMap((char) => [char, ''].slice(0, stringWidth(char))))
  return lines.flatMap((line, top) =>
    line.flatMap((char, left) => {
      if (char !== '╭') return []
      const right = line.indexOf('╮', left)
      const bottom = lines.findIndex((other, row) => row > top && other[left] !== '│')
      const rows = lines.slice(top + 1, bottom + 1).map((row) => row.slice(left, right + 1).join(''))
      expect(rows.pop(), frame).toMatch(/^╰─+(↓ \d+ more─)?╯$/)
      for (const row of rows) expect(row, frame).toMatch(/^│ .* │$/)
      return compact(rows.map((row) => row.slice(1, -1)).join(''))
    }),
  )
}

const compact = (text: string) => text.replace(/[\s\p{M}]/gu, '')
