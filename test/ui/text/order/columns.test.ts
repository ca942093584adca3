import { expect, it } from 'vitest'
import type { MessageStep } from '../../../../lib/simulator/trace/causality.ts'
import { chooseColumnOrder } from '../../../../lib/ui/text/order/columns.ts'

const body = { type: 'gossip' }
const sent: MessageStep = {
  event: { id: 0, at: 0, kind: 'send', message: 1, src: 'n1', dest: 'n10', body },
  participant: 'n1',
  body,
}
const arrived: MessageStep = {
  event: { id: 2, at: 9, kind: 'deliver', message: 1, src: 'n1', dest: 'n10' },
  participant: 'n10',
  body,
}
const deliveryTo = (node: string): MessageStep => ({
  event: { id: 1, at: 5, kind: 'deliver', message: 7, src: 'c1', dest: node },
  participant: node,
  body,
})

it('sorts columns by node number', () => {
  expect(chooseColumnOrder([deliveryTo('n2'), sent, arrived])).toEqual(['n1', 'n2', 'n10'])
})

it('reorders columns so that an arrow does not cross an unrelated event', () => {
  expect(chooseColumnOrder([sent, deliveryTo('n2'), arrived])).toEqual(['n1', 'n10', 'n2'])
})
