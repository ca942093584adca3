import { expect, it } from 'vitest'
import { listTimeline } from '../../../lib/analysis/explain/timeline.ts'
import type { Node } from '../../../lib/simulator/node/api.ts'
import { simulateProgram } from '../../support/run.ts'

const required = { topology: { n1: [] } }
const optional = { ...required, contract: { read: {} } }
const ignore = () => {}
const handle = (node: Node) => node.on('topology', () => ({ type: 'topology_ok' }))

it('the timeline shows `topology` only if the task asks for it or the program handles it', () => {
  expect(listTimeline(simulateProgram(ignore, optional))).toMatchObject([{ event: { kind: 'start' } }])
  expect(listTimeline(simulateProgram(ignore, required))).toHaveLength(3)
  expect(listTimeline(simulateProgram(handle, optional))).toHaveLength(3)
})
