import { inspect } from 'node:util'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { BodyBlockWriter } from '../../../lib/runtime/sandbox/body-blocks.ts'
import { readBodyBlock } from '../../../lib/runtime/sandbox/read-body-block.ts'
import { type Body, withoutIds } from '../../../lib/simulator/protocol/message.ts'
import {
  type BodyContent,
  createLazyBody,
  getBodyBytes,
  getContentKey,
} from '../../../lib/simulator/trace/lazy-body.ts'

/** Sends the bodies through a writer, as a runner does. */
function compress(bodies: Body[]) {
  const writer = new BodyBlockWriter()
  const ids = bodies.map((body) => writer.add(body) as number)
  const blocks = writer.takeBlocks()
  const contents = blocks.flatMap(readBodyBlock)
  return {
    blocks,
    contents,
    lazy: bodies.map((body, index) => createLazyBody(body, contents[ids[index] as number] as BodyContent)),
  }
}

const padding = 'é\n'.repeat(64)
const id = fc.option(fc.nat(), { nil: undefined })
const anyBody = fc
  .tuple(fc.dictionary(fc.string(), fc.jsonValue({ maxDepth: 3 }), { maxKeys: 3 }), id, id)
  .map(
    ([fields, msg_id, in_reply_to]): Body =>
      JSON.parse(JSON.stringify({ in_reply_to, ...fields, type: 'gossip', padding, msg_id })),
  )

it('a lazy body reads like the original', async () => {
  await fc.assert(
    fc.property(fc.array(anyBody), (bodies) => {
      const { lazy } = compress(bodies)
      expect(lazy.map((body) => JSON.stringify(body))).toEqual(bodies.map((body) => JSON.stringify(body)))
      expect(lazy.map((body) => Object.entries(withoutIds(body)))).toEqual(
        bodies.map((body) => Object.entries(withoutIds(body))),
      )
      expect(lazy.map(getBodyBytes)).toEqual(bodies.map((body) => Buffer.byteLength(JSON.stringify(body))))
      expect(inspect(lazy)).toBe(inspect(bodies))
      expect(lazy.map(getContentKey)).toEqual(bodies.map(getContentKey))
    }),
  )
})

it('bodies share their content exactly if only their IDs differ', () => {
  const send = (msg_id: number, state: Body[string]) => ({ type: 'gossip', padding, state, msg_id })
  const states = [{ a: 1, b: 2 }, { a: 1, b: 2 }, { b: 2, a: 1 }, [], {}, [1], ['1'], { a: 1, b: 2 }]
  const { contents, lazy } = compress(states.map((state, index) => send(index, state)))
  expect(contents).toHaveLength(6)
  expect(lazy.map(({ msg_id, state }) => [msg_id, JSON.stringify(state)])).toEqual(
    states.map((state, index) => [index, JSON.stringify(state)]),
  )
})

it('rotations of one array take a fraction of their size, and can be read in any order', () => {
  const values = Array.from({ length: 500 }, (_, index) => (index * 7919) % 100_000)
  const bodies = values.map((_, by) => ({
    type: 'gossip',
    values: [...values.slice(by), ...values.slice(0, by)],
  }))
  const { blocks, lazy } = compress(bodies)
  expect(JSON.stringify(blocks).length).toBeLessThan(JSON.stringify(bodies).length / 5)
  expect(lazy.toReversed().map((body) => body.values)).toEqual(bodies.toReversed().map((body) => body.values))
})
