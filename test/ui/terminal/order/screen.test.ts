import { describe, expect, it } from 'vitest'
import { createCache } from '../../../../lib/ui/terminal/cache.ts'
import { layoutOf } from '../../../../lib/ui/terminal/layout.ts'
import { orderScreen } from '../../../../lib/ui/terminal/order/screen.ts'
import { type OrderState, openOrder, reduceOrder } from '../../../../lib/ui/terminal/order/state.ts'
import { paintPlain } from '../../../../lib/ui/text/paint.ts'
import { unicodeSymbols } from '../../../../lib/ui/text/symbols.ts'
import { broadcast, floodTrace, line } from '../../text/flood.ts'

const run = floodTrace(line(4), [broadcast(100, 'n1', 42), broadcast(105, 'n4', 7), broadcast(112, 'n2', 9)])
const asked = openOrder(run) as OrderState
const tools = {
  ...{ paint: paintPlain, symbols: unicodeSymbols, render: undefined, base: '/', isScreenReader: false },
  remember: createCache(),
}

describe.each([
  [40, 12],
  [80, 24],
  [120, 40],
])('which came first, at %d × %d', (columns, rows) => {
  const layout = layoutOf({ columns, rows })

  it('fits, with the picture as it was when the answer comes', () => {
    let state = asked
    for (let question = 0; question < 6; question++) {
      const before = orderScreen(state, layout, tools)
      const after = orderScreen(
        reduceOrder(state, { kind: 'order-answer', answer: 'neither' }),
        layout,
        tools,
      )
      expect(after.body.slice(0, before.body.length)).toEqual(before.body)
      expect(after.aside).toMatch(/^(right|not neither)$/)
      expect(after.body.length).toBeLessThanOrEqual(layout.body)
      for (const text of [...after.body, after.title, after.info])
        expect(text.length).toBeLessThanOrEqual(columns)
      state = reduceOrder(state, { kind: 'order-next' })
    }
  })
})
