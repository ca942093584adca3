import { describe, expect, it } from 'vitest'
import { buildRaceSteps, type RaceStep } from '../../../lib/demos/lww/steps.ts'
import { runRaceInProcess } from '../../support/race.ts'

const kinds = (steps: RaceStep[]) => steps.map(({ kind }) => kind)
const gossipSteps = (steps: RaceStep[]) => steps.filter((step) => step.kind === 'gossip')

describe('buildRaceSteps', () => {
  it('covers the race from the start through conflict resolution', () => {
    expect(kinds(buildRaceSteps(runRaceInProcess()))).toEqual([
      ...['begin', 'partition', 'write', 'write', 'write', 'write', 'heal', 'gossip', 'gossip'],
      ...['read', 'resolve', 'gossip', 'end'],
    ])
  })

  it('has no resolution step with a single client', () => {
    expect(kinds(buildRaceSteps(runRaceInProcess({ clients: 1 })))).not.toContain('resolve')
  })

  it('lists the values that each replica receives by gossip', () => {
    expect(
      gossipSteps(buildRaceSteps(runRaceInProcess())).map(({ node, newValues }) => `${node} ${newValues}`),
    ).toEqual(['n1 bread', 'n2 milk', 'n1 bread+milk'])
  })

  it("includes each write's timestamp and version vector", () => {
    const writes = buildRaceSteps(runRaceInProcess()).filter((step) => step.kind === 'write')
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
      const steps = buildRaceSteps(demo)

      it("orders steps by time, each starting from the previous step's state", () => {
        const times = steps.map(({ at }) => at)
        expect(times).toEqual([...times].sort((a, b) => a - b))
        for (const [index, step] of steps.entries()) {
          if (index > 0) expect(step.before).toEqual(steps[index - 1]?.after)
        }
      })

      it("matches the race's final state", () => {
        const read = steps.find(({ kind }) => kind === 'read')
        expect(read?.after.lww).toEqual(demo.outcomes.lww.settledValues)
        expect(read?.after.vv).toEqual(demo.outcomes.vv.settledValues)
        expect(Object.values(steps.at(-1)?.after.vv ?? {})).toEqual(
          Array(3).fill([demo.outcomes.vv.resolution?.write.name]),
        )
      })

      it('shows a gossip step discarding each lost write', () => {
        for (const { name, outcome } of demo.outcomes.lww.writes) {
          const isDiscarded = gossipSteps(steps).some(
            ({ node, before, after }) => before.lww[node]?.includes(name) && !after.lww[node]?.includes(name),
          )
          expect(isDiscarded, name).toBe(outcome.kind === 'lost')
        }
      })
    },
  )
})
