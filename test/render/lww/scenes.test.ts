import { describe, expect, it } from 'vitest'
import type { RaceConfig } from '../../../lib/demos/lww/config.ts'
import { buildRaceScenes } from '../../../lib/demos/lww/scenes.ts'
import { describeRaceScene } from '../../../lib/render/lww/scenes.ts'
import { renderRaceResult } from '../../../lib/render/lww/summary.ts'
import { runRaceInProcess } from '../../support/race.ts'
import { plainStyle } from '../style.ts'

function describeScenes(changes: Partial<RaceConfig> = {}) {
  const demo = runRaceInProcess(changes)
  return buildRaceScenes(demo).map((scene) => describeRaceScene(scene, demo))
}

describe('describeRaceScene', () => {
  it('labels each scene', () => {
    expect(describeScenes().map(({ event }) => event)).toEqual([
      'c1 and c2 will fill a cart',
      'the network splits',
      'c2 adds jam at n2',
      'c1 adds eggs at n1',
      'c2 adds bread at n2',
      'c1 adds milk at n1',
      'the partition heals',
      'gossip reaches n1',
      'gossip reaches n2',
      'clients read the cart',
      'c2 writes the union at n2',
      'gossip reaches n1',
      'the result',
    ])
  })

  it('explains that clock skew drops the newer cart', () => {
    expect(describeScenes()[7]?.lww).toBe(
      'n1 drops its cart: 2.700 s is later than its 2.464 s. The dropped cart was really 264 ms newer. c1 got an ack and is never notified.',
    )
  })

  it('reports a loss even without clock skew', () => {
    expect(
      describeScenes({ skewMs: 0 })
        .slice(7, 9)
        .map(({ lww }) => lww),
    ).toEqual([
      'n1 keeps its cart, because it has seen no later timestamp.',
      'n2 drops its cart: 2.464 s is later than its 2.200 s. c2 got an ack and is never notified.',
    ])
  })

  it('explains the tie-breaker', () => {
    expect(describeScenes({ skewMs: 264 })[7]?.lww).toContain(
      'both are stamped 2.464 s, and the larger node ID wins',
    )
  })

  it('explains when vectors keep siblings and when they drop versions', () => {
    const scenes = describeScenes()
    expect(scenes[2]?.vv).toContain('the vector {c2:1}: it includes only this write by c2')
    expect(scenes[5]?.vv).toContain('c1 had read {c1:1}, so the new cart gets {c1:2}')
    expect(scenes[7]?.vv).toContain('n1 keeps the carts as siblings')
    expect(scenes[10]?.vv).toContain('c2 had read {c1:2} and {c2:2}, so the new cart gets {c1:2, c2:3}')
    expect(scenes[11]?.vv).toContain('{c1:2, c2:3} dominates {c1:2} and {c2:2}')
  })

  it('describes both stores at every scene, for any configuration', () => {
    for (const config of [
      { clients: 1 },
      { clients: 4, replicas: 3 },
      { clients: 2, replicas: 3, writes: 1 },
    ]) {
      for (const { event, lww, vv } of describeScenes(config).slice(0, -1))
        expect([event, lww, vv].filter((text) => text === '' || /undefined|NaN/.test(text))).toEqual([])
    }
  })
})

describe('renderRaceResult', () => {
  it.each([
    ['lww', { skewMs: 0 }, /jam and bread.*n1's, at 2.464 s.*better clocks wouldn't help/],
    ['lww', { skewMs: 264 }, /timestamps tie at 2.464 s.*only n2's cart/],
    ['lww', { clients: 1 }, /kept 2 of 2 acknowledged items.$/],
    ['vv', { clients: 1 }, /kept 2 of 2 acknowledged items.$/],
  ] as const)('explains %s with %j', (mode, config, expected) => {
    expect(renderRaceResult(runRaceInProcess(config), mode, plainStyle(400)).join(' ')).toMatch(expected)
  })
})
