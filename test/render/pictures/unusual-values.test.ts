import xterm from '@xterm/headless'
import { expect, it } from 'vitest'
import { buildNetworkView } from '../../../lib/analysis/propagation/network-view.ts'
import { buildTableFrame } from '../../../lib/analysis/table/build-frame.ts'
import { createRow } from '../../../lib/render/pictures/explanation/row.ts'
import { renderFrame } from '../../../lib/render/pictures/table/frame-text.ts'
import { runKvStore, write } from '../../support/kv-store.ts'
import { broadcast, floodTrace, ring } from '../flood.ts'
import { plainStyle } from '../style.ts'

const pad = (text: string) => `${'木'.repeat(40)}${text}${'x'.repeat(40)}`
const strings = [
  '',
  'a',
  'a ',
  'a\xa0',
  'a\u200b',
  'a\x7f',
  'a\n',
  '\x9b2J',
  'é',
  'e\u0301',
  '\ud83d',
  '\ufffd',
  '木木',
  pad('a'),
  pad('b'),
]
const values = [...strings, 1, '1', 0.30000000000000004, 0.3000000000000001, 2 ** 53 - 1, 2 ** 53 - 2]

it.each([
  [
    'broadcast',
    values.length,
    () =>
      floodTrace(
        ring(3),
        values.map((value, at) => broadcast(at + 10, 'n1', value)),
      ),
  ],
  [
    'store',
    strings.length,
    () =>
      runKvStore(
        {},
        strings.map((key, at) => write(at + 10, 'n1', key, key)),
      ).trace,
  ],
])("a terminal shows a %s's rows as distinct and aligned", async (_, count, simulate) => {
  const network = buildNetworkView(simulate())
  const frame = buildTableFrame(network, network.propagation.end, { rows: 'items' })
  const lines = renderFrame(frame, { ...plainStyle(120), height: Infinity })
  const terminal = new xterm.Terminal({ cols: 120, rows: 30, allowProposedApi: true })
  await new Promise<void>((resolve) => terminal.write(lines.join('\r\n'), resolve))
  const read = (row: number, from = 0, to = 120) =>
    terminal.buffer.active.getLine(row)?.translateToString(false, from, to) ?? ''
  const [first, second] = [read(1).indexOf('n1'), read(1).indexOf('n2')]
  const rows = Array.from({ length: count }, (_, index) => index + 2)
  expect(rows.map((row) => read(row, second, second + 1)).join('')).toBe('●'.repeat(count))
  expect(new Set(rows.map((row) => read(row, 0, first).normalize('NFKC'))).size).toBe(count)
})

it("keeps a diagram's columns when text covers half of a wide character", () => {
  const row = createRow(plainStyle(10))
  row.put(0, '木木木|')
  row.put(1, 'ab')
  expect(row.render()).toBe(' ab 木|')
})
