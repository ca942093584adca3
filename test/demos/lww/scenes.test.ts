import { describe, expect, it } from 'vitest'
import { maxBy } from '../../../lib/common/collections.ts'
import { buildRaceScenes, findDroppedItems, type RaceScene } from '../../../lib/demos/lww/scenes.ts'
import { runRaceInProcess } from '../../support/race.ts'

const kinds = (scenes: RaceScene[]) => scenes.map(({ kind }) => kind)
const gossipScenes = (scenes: RaceScene[]) => scenes.filter((scene) => scene.kind === 'gossip')

describe('buildRaceScenes', () => {
  it('covers the race from the start through conflict resolution', () => {
    expect(kinds(buildRaceScenes(runRaceInProcess()))).toEqual([
      ...['begin', 'partition', 'write', 'write', 'write', 'write', 'heal', 'gossip', 'gossip'],
      ...['read', 'resolve', 'gossip', 'end'],
    ])
  })

  it('has no resolution scene with a single client', () => {
    expect(kinds(buildRaceScenes(runRaceInProcess({ clients: 1 })))).not.toContain('resolve')
  })

  it('shows what each replica holds after gossip', () => {
    const siblings = [
      ['eggs', 'milk'],
      ['jam', 'bread'],
    ]
    expect(
      gossipScenes(buildRaceScenes(runRaceInProcess())).map(({ node, after }) => [node, after.vv[node]]),
    ).toEqual([
      ['n1', siblings],
      ['n2', siblings],
      ['n1', [['jam', 'bread', 'eggs', 'milk']]],
    ])
  })

  it("includes each write's timestamp and version vector", () => {
    const writes = buildRaceScenes(runRaceInProcess()).filter((scene) => scene.kind === 'write')
    expect(writes.map(({ write: { lww, vv } }) => [vv.name, lww.localTime - lww.receivedAt, vv.vc])).toEqual([
      ['jam', 500, { c2: 1 }],
      ['eggs', 0, { c1: 1 }],
      ['bread', 500, { c2: 2 }],
      ['milk', 0, { c1: 2 }],
    ])
  })

  describe.each([1, 2, 3, 4].flatMap((seed) => [0, 300, 1000].map((skewMs) => [seed, skewMs] as const)))(
    'with seed %i and %i ms of skew',
    (seed, skewMs) => {
      const demo = runRaceInProcess({ seed, skewMs, clients: 3, replicas: 3 })
      const scenes = buildRaceScenes(demo)

      it("orders scenes by time, each starting from the previous scene's state", () => {
        const times = scenes.map(({ at }) => at)
        expect(times).toEqual([...times].sort((a, b) => a - b))
        for (const [index, scene] of scenes.entries()) {
          if (index > 0) expect(scene.before).toEqual(scenes[index - 1]?.after)
        }
      })

      it("matches the race's final state", () => {
        const read = scenes.find(({ kind }) => kind === 'read')
        expect(read?.after.lww).toEqual(demo.outcomes.lww.settledCarts)
        expect(read?.after.vv).toEqual(demo.outcomes.vv.settledCarts)
        expect(Object.values(scenes.at(-1)?.after.vv ?? {})).toEqual(
          Array(3).fill([demo.outcomes.vv.resolution?.cart]),
        )
      })

      it('shows one gossip scene discarding each item that was added away from the winning replica', () => {
        const { writes } = demo.outcomes.lww
        const winner = maxBy(writes, ({ at, node }) => at + (node === 'n3' ? skewMs : 0))
        const expected = writes.filter(({ node }) => node !== winner?.node).map(({ name }) => name)
        expect(
          gossipScenes(scenes)
            .flatMap((scene) => findDroppedItems(demo, scene, 'lww'))
            .sort(),
        ).toEqual(expected.sort())
      })
    },
  )
})
