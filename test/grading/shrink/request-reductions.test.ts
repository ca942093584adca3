import { describe, expect, it } from 'vitest'
import {
  sharedItemReduction,
  sharedRequestReduction,
  withOperations,
} from '../../../lib/grading/shrink/request-reductions.ts'
import type { Body } from '../../../lib/simulator/protocol/message.ts'
import { broadcast, createPlan } from '../../support/run.ts'

/** Sends each body to a different node, and returns the request bodies of every shrink candidate. */
function listCandidates(...bodies: Body[]): Body[][] {
  const operations = bodies.map((body, index) => ({
    at: 10,
    client: `c${index + 1}`,
    node: `n${index + 1}`,
    body,
  }))
  const plan = createPlan({ nodes: ['n1', 'n2', 'n3'], operations })
  return [sharedRequestReduction, sharedItemReduction]
    .flatMap(({ count, keep }) =>
      Array.from({ length: count(plan) }, (_, removed) => keep(plan, (part) => part !== removed)).flat(),
    )
    .map(({ operations }) => operations.map(({ body }) => body))
}

const merge = (...elements: (number | string)[]): Body => ({ type: 'merge', elements })
const add = (element: number): Body => ({ type: 'add', element })

describe('request reductions', () => {
  it('remove a shared request from all nodes', () => {
    expect(listCandidates(add(1), add(1), add(2))).toEqual([[add(2)]])
  })

  it('remove an item from all arrays, along with requests for just that item', () => {
    expect(listCandidates(merge(1, 2), merge(2, 3), add(2))).toContainEqual([merge(1), merge(3)])
  })

  it('remove a key from all objects', () => {
    const first = { type: 'put', entries: { x: { at: 1 }, y: { at: 2 } } }
    const second = { type: 'put', entries: { x: { at: 3 } } }
    const [withoutX] = listCandidates(first, second)
    expect(withoutX).toEqual([
      { type: 'put', entries: { y: { at: 2 } } },
      { type: 'put', entries: {} },
    ])
  })

  it('keep requests that only one node receives', () => {
    expect(listCandidates(add(1), add(2))).toEqual([])
  })

  it('do not remove individual items if there are too many', () => {
    expect(listCandidates(merge(...Array.from({ length: 100 }, (_, index) => index)), add(1))).toEqual([])
  })

  it('distinguish numbers from strings', () => {
    expect(listCandidates(merge(1), merge('1'))).toEqual([
      [merge(), merge('1')],
      [merge(1), merge()],
    ])
  })

  it('never remove all requests', () => {
    expect(listCandidates(add(1), add(1))).toEqual([])
  })
})

it('keeps setup requests, and offers no candidate that removes only them', () => {
  const setup = { at: 0, client: 'c1', node: 'n1', body: { type: 'open' }, isSetup: true }
  const [first, second] = [broadcast(100, 'n1', 1), broadcast(200, 'n1', 2)]
  const plan = createPlan({ operations: [setup, first, second] })
  expect(withOperations(plan, [second])).toMatchObject([{ operations: [setup, second] }])
  expect(withOperations(plan, [first, second])).toEqual([])
})
