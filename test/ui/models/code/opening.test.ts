import { expect, it } from 'vitest'
import type { CodeStep, VariableChange } from '../../../../lib/runtime/program/code-recording.ts'
import { outlineSource } from '../../../../lib/runtime/recording/outline-source.ts'
import { timerLabel } from '../../../../lib/simulator/trace/event.ts'
import { buildCodeView, type RecordedCode } from '../../../../lib/ui/models/code/code-view.ts'
import { buildCodeHistory } from '../../../../lib/ui/models/code/history.ts'
import { findAdjacentStep } from '../../../../lib/ui/models/code/idle-timers.ts'
import { openCode } from '../../../../lib/ui/models/code/opening.ts'
import { createViewer } from '../../../../lib/ui/models/viewer/viewer-state.ts'
import { layoutSource } from '../../../../lib/ui/text/viewer/source-pane.ts'
import { broadcast, floodTrace, ring } from '../../flood.ts'
import { plainStyle } from '../../style.ts'

const source = `${'// filler\n'.repeat(20)}function sync() {\n  // a\n  // b\n  if (ok) box.delete('x')\n}`
const line = { file: 'f', line: 24 }
const timer = (at: number, ...changes: VariableChange[]): CodeStep => ({
  node: 'n1',
  at,
  activity: timerLabel,
  lines: [{ ...line, count: 1 }],
  sends: [],
  caught: [],
  changes,
})
const resize = (size: number) => ({ path: ['box'], from: `Set(${1 - size})`, to: `Set(${size})` })
const steps = [
  timer(0, { path: ['box'], to: 'Set(0)' }),
  timer(100, resize(1), { path: ['box', '42'], to: '42' }),
  timer(200, resize(0), { path: ['box', '42'], from: '42', line }),
  timer(300, resize(1), { path: ['box', '420'], to: '420' }),
  timer(400),
  timer(500),
  timer(600),
]
const recording: RecordedCode = {
  kind: 'recorded',
  sources: { f: source },
  steps,
  outlines: { f: outlineSource(source) },
}
const viewer = createViewer(floodTrace(ring(3), [broadcast(100, 'n1', 42)]), undefined)
const opened = openCode({ ...viewer, at: 600, node: 'n1' }, recording)
const view = buildCodeView(opened, recording)

it('opens on the last change that involved the selected value', () => {
  expect([opened.at, view.line]).toEqual([200, line])
})

it("lists the variable's changes, and then counts the idle timers", () => {
  expect(buildCodeHistory(opened, view)).toMatchObject({
    variable: 'box',
    current: 1,
    rows: [{ kind: 'edit' }, { edit: { kind: 'removed' } }, { kind: 'edit' }, { kind: 'idle', count: 3 }],
  })
})

it('stops at only the first of several identical idle timers', () => {
  expect([findAdjacentStep(steps, 3, 1), findAdjacentStep(steps, 6, -1)]).toEqual([4, 4])
})

it('keeps a function whole, and folds only as much as it must', () => {
  const layout = (height: number) => layoutSource(opened, view, { ...plainStyle(80), height }).rows
  expect(layout(4).join('\n')).toMatch(
    /20 lines.*function sync.*\/\/ a.*\/\/ b.*removed 42 from box.*box = Set\(0\).*}/s,
  )
  // The leading fold is one more row, which scrolls out of view.
  expect([layout(15).length, layout(40).length]).toEqual([16, 25])
})

it('counts each source line once, whether it is folded or has notes', () => {
  const { lineCounts } = layoutSource(opened, view, { ...plainStyle(40), height: 4 })
  expect(lineCounts).toEqual([20, 1, 2, 1, 0, 1])
})

it("doesn't color a method that is named like a keyword", () => {
  expect(view.outlines?.f?.tokens[24]?.map(({ kind }) => kind)).toEqual(['keyword', 'literal'])
})
