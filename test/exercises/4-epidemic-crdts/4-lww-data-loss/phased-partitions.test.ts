import { describe, expect, it } from 'vitest'
import {
  buildPairPhases,
  buildPhasedPartitions,
} from '../../../../exercises/4-epidemic-crdts/4-lww-data-loss/scenarios/phased-partitions.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { noteSender } from '../../../support/programs.ts'
import { eventsOfKind, request, simulateProgram } from '../../../support/run.ts'

const nodes = ['n1', 'n2', 'n3']

/** The links that deliver a message in each 100 ms phase, and after the last phase. */
function findWorkingLinks(phases: string[][][]): string[][] {
  const probeTimes = Array.from({ length: phases.length + 1 }, (_, phase) => 100 * phase + 50)
  const run = simulateProgram(noteSender as (node: Node) => void, {
    nodes,
    faults: buildPhasedPartitions(nodes, phases, 100),
    operations: probeTimes.flatMap((at) =>
      nodes.map((node) => request(at, node, 'go', `c${at}${node.slice(1)}`)),
    ),
  })
  const deliveries = eventsOfKind(run, 'deliver').filter(
    ({ src, dest }) => nodes.includes(src) && nodes.includes(dest),
  )
  return probeTimes.map((from) =>
    deliveries.filter(({ at }) => at > from && at < from + 50).map(({ src, dest }) => `${src}>${dest}`),
  )
}

describe('buildPhasedPartitions', () => {
  it('connects only nodes in the same group', () => {
    const [first, second] = findWorkingLinks([[['n1', 'n2']], [['n2', 'n3']]])
    expect(first).toEqual(['n1>n2', 'n2>n1'])
    expect(second).toEqual(['n2>n3', 'n3>n2'])
  })

  it('isolates every node in a phase without groups', () => {
    expect(findWorkingLinks([[]])[0]).toEqual([])
  })

  it('can reconnect a pair in a later phase', () => {
    const [first, second, third] = findWorkingLinks([[['n1', 'n2']], [['n1', 'n3']], [['n1', 'n2']]])
    expect(third).toEqual(first)
    expect(second).toEqual(['n1>n3', 'n3>n1'])
  })
})

it('heals the network after the last phase', () => {
  expect(findWorkingLinks([[['n1', 'n2']]])[1]).toHaveLength(6)
})

it('builds one phase per pair of nodes', () => {
  expect(buildPairPhases(nodes)).toEqual([[['n1', 'n2']], [['n1', 'n3']], [['n2', 'n3']]])
})
