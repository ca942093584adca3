import { expect, it } from 'vitest'
import { getCausalOrder } from '../../../../lib/simulator/trace/causality.ts'
import { fakeServices } from '../fakes.ts'
import { renderApp } from '../render.tsx'

it.each([
  { columns: 40, rows: 12 },
  { columns: 80, rows: 24 },
])('marks answers at $columns columns', async (size) => {
  const { press, session } = await renderApp(fakeServices(), size)
  await press('o')
  for (let round = 0; round < 4; round++) {
    const { order } = session.state
    const isConcurrent = order && getCausalOrder(order.question) === 'neither'
    expect(await press('3')).toContain(isConcurrent ? '✓ Correct' : '✗ Incorrect')
    expect(await press('enter')).toContain('or neither?')
  }
})

it('keeps score and echoes the answer', async () => {
  const { press, session } = await renderApp(fakeServices())
  await press('o')
  const { order } = session.state
  const key = { before: '1', after: '2', neither: '3' }[order ? getCausalOrder(order.question) : 'neither']
  expect(await press(key)).toMatch(/✓ .*your answer/)
  expect(await press('enter')).toMatch(/question 2 +score 1\/1/)
})
