import { expect, it } from 'vitest'
import { renderLogs } from '../../../lib/render/print/logs-text.ts'
import { createPlan, simulateProgram } from '../../support/run.ts'
import { plainStyle } from '../style.ts'

it.each([
  [2, false],
  [3, false],
  [4, true],
  [5, true],
])('after %i logs, mentions the limit of 3: %s', (count, isMentioned) => {
  const { trace } = simulateProgram(
    (node) => {
      for (let line = 0; line < count; line++) node.log('hello')
    },
    createPlan({ nodes: ['n1'], caps: { logLines: 3 } }),
  )
  expect(renderLogs('1.1', trace, plainStyle(80)).join(' ').includes('first 3 logs.')).toBe(isMentioned)
})
