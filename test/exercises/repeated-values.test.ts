import { expect, it } from 'vitest'
import { routeRepeatsToOrigin } from '../../exercises/shared/repeated-values.ts'

it('sends a repeat to the origin only while its value may still be spreading', () => {
  const writes = [
    { at: 1099, node: 'n2', item: 7 },
    { at: 100, node: 'n1', item: 7 },
    { at: 200, node: 'n3', item: 8 },
    { at: 1100, node: 'n4', item: 7 },
  ]
  expect(routeRepeatsToOrigin(writes, 1000).map(({ node }) => node)).toEqual(['n1', 'n3', 'n1', 'n4'])
})
