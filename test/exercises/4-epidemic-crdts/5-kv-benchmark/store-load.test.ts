import { describe, expect, it } from 'vitest'
import {
  buildStoreLoad,
  requestFromEachNode,
} from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/scenarios/store-load.ts'
import { nodeIds } from '../../../../lib/grading/scenarios/topologies.ts'
import { createRng } from '../../../../lib/simulator/random.ts'

const load = {
  writeType: 'put',
  readType: 'get',
  keys: ['x', 'y'],
  writes: 50,
  reads: 80,
  from: 100,
  to: 1100,
}
const buildLoad = (nodeCount: number, seed = 1) =>
  buildStoreLoad(createRng(seed, 'load'), nodeIds(nodeCount), load)

describe('buildStoreLoad', () => {
  it('spreads its requests evenly, in order', () => {
    const requests = buildLoad(5)
    expect(requests).toHaveLength(130)
    expect(requests.map(({ at }) => at)).toEqual(requests.map(({ at }) => at).toSorted((a, b) => a - b))
    const earlyWrites = requests.filter(({ at, body }) => at < 600 && body.type === 'put')
    expect(earlyWrites).toHaveLength(25)
    expect(requests.every(({ at }) => at >= 100 && at < 1100)).toBe(true)
  })

  it('writes unique values to every key, and leaves one node without writes', () => {
    const writes = buildLoad(5).filter(({ body }) => body.type === 'put')
    expect(new Set(writes.map(({ body }) => body.value)).size).toBe(50)
    expect(new Set(writes.slice(0, 2).map(({ body }) => body.key))).toEqual(new Set(['x', 'y']))
    expect(new Set(writes.map(({ node }) => node)).size).toBe(4)
  })

  it('works with a single node', () => {
    expect(buildLoad(1)).toHaveLength(130)
  })
})

describe('requestFromEachNode', () => {
  it('sends one request per node within the interval', () => {
    const requests = requestFromEachNode(
      createRng(1, 'x'),
      nodeIds(9),
      { type: 'report' },
      { from: 10, to: 20 },
    )
    expect(requests.map(({ node }) => node)).toEqual(nodeIds(9))
    for (const { at } of requests) expect(at >= 10 && at < 20).toBe(true)
  })
})
