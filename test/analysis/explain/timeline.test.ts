import { expect, it } from 'vitest'
import { findEntry } from '../../../lib/analysis/explain/timeline.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import { floodTrace, line } from '../../render/flood.ts'

it("finds a node's last entry before a time, or else any node's", () => {
  const run = new Run(floodTrace(line(3), []))
  const entries = [
    { at: 100, node: 'n1' },
    { at: 200, node: 'n1' },
    { at: 300, node: 'n2' },
    { at: 400, node: 'n1' },
  ]
  expect(findEntry(entries, { at: 350, node: 'n1' }, run)).toBe(1)
  expect(findEntry(entries, { at: 350, node: 'n3' }, run)).toBe(2)
})
