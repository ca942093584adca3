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
  ...{
    event: { id: 2, at: 9, kind: 'deliver', message: 1, src: 'n1', dest: 'n10' },
    participant: 'n10',
    body,
  },
}
const heard = (who: string): MessageStep => ({
  ...{ event: { id: 1, at: 5, kind: 'deliver', message: 7, src: 'c1', dest: who }, participant: who, body },
})

it('nodes stand in their order', () => {
  expect(chooseColumnOrder([heard('n2'), sent, arrived])).toEqual(['n1', 'n2', 'n10'])
})

it('unless a message would run over the event of a node that it only passes', () => {
  expect(chooseColumnOrder([sent, heard('n2'), arrived])).toEqual(['n1', 'n10', 'n2'])
})
