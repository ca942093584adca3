import { expect, it } from 'vitest'
import { explainFailure } from '../../../lib/analysis/explain/explain.ts'
import { buildTableFrame } from '../../../lib/analysis/table/build-frame.ts'
import { renderCalls } from '../../../lib/render/pictures/explanation/calls.ts'
import { renderHistory } from '../../../lib/render/pictures/history/history-text.ts'
import { buildViewerHistory } from '../../../lib/render/pictures/history/viewer-history.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import { plainStyle } from '../../render/style.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'
import { explainProgram } from './graded-explanation.ts'
import { listEventLines } from './shown-lines.ts'

const harness = await setUpHarness()

it('shows the node that kept a value in its batch, and not the one that waited for it', async () => {
  const { explanation, calls } = await explainProgram(harness, '1.4-no-rearm')
  expect(explanation.headline).toContain('n5 ended the run without')
  expect(explanation.events.filter(({ kind }) => kind === 'missing').map(({ node }) => node)).toEqual(['n4'])
  expect(calls.map(({ node }) => node)).toEqual(['n4', 'n4'])
})

it.each([
  ['5.3-remove-adopts-clock', 'state', 'removed'],
  ['4.3-notice-restamps', 'kv_merge', 'wrote'],
  ['4.2-hint-as-tombstone', 'state', 'added'],
])('%s shows the merge of a "%s", and the "%s" that changed its sender', async (name, merged, earlier) => {
  const { explanation, check, viewer, opening, calls } = await explainProgram(harness, name)
  const { from: peer, to: node } = opening?.arrow ?? {}
  expect(calls.slice(0, 2).map(({ title }) => title)).toEqual([
    `${node} handles ${merged} from ${peer}`,
    expect.stringContaining(`${peer} handles ${earlier} from ${node}`),
  ])
  // A Go program has no recording.
  const withoutCode = explainFailure(check, new Run(viewer.network.trace))
  for (const { events } of [explanation, withoutCode])
    expect(events.filter(({ arrow }) => arrow?.to === peer && arrow?.label.startsWith(earlier))).toHaveLength(
      1,
    )
})

it('puts the cross beside the sibling that should be gone, in a history and in a snapshot', async () => {
  const { viewer } = await explainProgram(harness, '4.4-one-clock-per-key')
  const lines = renderHistory(buildViewerHistory(viewer, 80), plainStyle(80)).rows.flat()
  expect(lines.filter((line) => line.includes('✗'))).toEqual([expect.stringMatching(/^ +eggs \{c1:1\} ✗/)])

  const { network, focus: failure } = viewer
  const cells = buildTableFrame(network, Number(failure?.at), { failure }).rows.flatMap((row) => row.cells)
  expect(cells.filter(({ status }) => status === 'wrong')).toMatchObject([
    { text: expect.stringMatching(/^"eggs", /) },
  ])
})

it("doesn't show the call after a skipped ??= as run", async () => {
  const { opening, calls } = await explainProgram(harness, '2.4-stale-cache')
  const line = listEventLines(opening).find(({ text }) => text.includes('??='))
  expect(line?.text.slice(line.skipped?.from, line.skipped?.to)).toMatch(/^createHash.*16\)$/)

  const rows = renderCalls(calls, plainStyle(80)).map(({ text }) => text)
  expect(rows.find((row) => row.includes('??='))).toContain('▌')
  expect(rows.find((row) => row.includes('createHash'))).not.toContain('▌')
  expect(rows.join('\n')).toContain('right side of ??= skipped')
})
