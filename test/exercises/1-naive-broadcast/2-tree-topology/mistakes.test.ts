import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/1-naive-broadcast/2-tree-topology/grader.ts'
import { fullMeshTopology, gridTopology, lineTopology } from '../../../../lib/grading/scenarios/topologies.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { Topology } from '../../../../lib/simulator/trace/plan.ts'
import solution from '../../../../solutions/1-naive-broadcast/2-tree-topology/solution.ts'
import batching from '../../../../solutions/1-naive-broadcast/2-tree-topology/variants/kruskal-batches.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'
import { createEvidenceFinder, detectMistakes, loadBuggyPrograms } from '../../../support/task-grading.ts'
import { allNeighbors, createForwardingProgram } from '../../../support/tree-programs.ts'

const wrong = await loadBuggyPrograms('1-naive-broadcast/2-tree-topology')
const evidence = createEvidenceFinder(grader)

const spread = (main: ProgramMain, topology: Topology = gridTopology(4)) => {
  const operations = Object.keys(topology).map((node, index) =>
    broadcast(100 + 7 * index, node, 1000 + index, `c${index + 1}`),
  )
  const [first = '', second = ''] = Object.keys(topology)
  // The first value once more, while it is still on its way; the second when everybody has long known it.
  const again = [broadcast(105, first, 1000, 'c98'), broadcast(1500, second, 1001, 'c99')]
  return simulateProgram(main, { topology, operations: [...operations, ...again], until: 3000 })
}

/** Keeps to a tree, and stores what it has sent when 20 ms have passed. */
const late: ProgramMain = (node) => {
  const seen = new Set<Value>()
  let neighbours: string[] = []
  node.on('topology', ({ topology }) => {
    const names = Object.keys(topology)
    const index = names.indexOf(node.id)
    neighbours = [names[index - 1], names[index + 1]].filter((name) => name !== undefined)
    return { type: 'topology_ok' }
  })
  node.on('broadcast', ({ message }, { src }) => {
    if (!seen.has(message)) {
      for (const other of neighbours) if (other !== src) node.send(other, { type: 'broadcast', message })
      node.after(20, () => seen.add(message))
    }
    return { type: 'broadcast_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}

describe('in a run of', () => {
  it.each([
    ['a right program', solution],
    ['a right program that sends lists', batching],
  ])('%s there is evidence of nothing', (_, main) => {
    expect(detectMistakes(grader, spread(main))).toEqual([])
  })

  it.each(['plain-flooding', 'tree-per-origin', 'inconsistent-trees', 'echoes-to-parent', 'invented-edges'])(
    '%s there is evidence of just that',
    (slug) => {
      expect(detectMistakes(grader, spread(wrong(slug)))).toEqual([slug])
    },
  )

  it('one that stores values late there is evidence of just that', () => {
    expect(detectMistakes(grader, spread(late, lineTopology(4)))).toEqual(['stored-late'])
  })
})

describe('the evidence', () => {
  it('of a flood counts it', () => {
    expect(evidence('plain-flooding', spread(wrong('plain-flooding'), fullMeshTopology(3)))).toBe(
      'Each of 3 nodes passed 1000 to all its neighbours but the one it had it from: 4 forwards over 3 edges, where a tree has 2.',
    )
  })

  it('of a tree for each origin names two of them', () => {
    expect(evidence('tree-per-origin', spread(wrong('tree-per-origin')))).toMatch(
      /^1000 from n1 crossed a spanning tree, and so did 1\d{3} from n\d+, but another one: together the values crossed 24 edges, and one tree has 15\.$/,
    )
  })

  it('of different trees names an edge that only one of its ends has', () => {
    expect(evidence('inconsistent-trees', spread(wrong('inconsistent-trees')))).toMatch(
      /^(n\d+) sends to (n\d+) \(1\d{3} at 1\d\d ms\), and \2 never to \1: it had 1\d{3} from n\d+ at \d+ ms and kept it from \1\. For \1 the edge between them is in the tree, for \2 it is not\.$/,
    )
  })

  it('of values that go back counts them', () => {
    expect(evidence('echoes-to-parent', spread(wrong('echoes-to-parent'), lineTopology(2)))).toBe(
      'n2 got 1000 from n1 at 110 ms and sent it back there at 110 ms. In this run 2 forwards of 4 went back so.',
    )
  })

  it('of values stored late says when one was sent twice, and shown', () => {
    expect(evidence('stored-late', spread(late, lineTopology(2)))).toBe(
      'n1 sent 1000 to n2 at 100 ms, and again at 105 ms, when a client broadcast it once more. It did not show the value before 120 ms; values that it showed it did not send again.',
    )
  })

  it('of invented edges names the first', () => {
    expect(evidence('invented-edges', spread(wrong('invented-edges'), lineTopology(3)))).toBe(
      'The values cross a tree of 2 edges, and 1 of them is not in the topology: the first is n1–n3, used at 100 ms.',
    )
  })
})

describe('nothing is proved', () => {
  it('of values stored late by a node that sends on whatever a client brings', () => {
    const tireless = createForwardingProgram(allNeighbors)
    const ran = spread((node) => {
      tireless(node)
      node.on('broadcast', ({ message }, { src }) => {
        for (const to of ['n1', 'n2'])
          if (to !== node.id && to !== src) node.send(to, { type: 'broadcast', message })
        return { type: 'broadcast_ok' }
      })
    }, lineTopology(2))
    expect(evidence('stored-late', ran)).toBeUndefined()
  })

  it('of a flood where the network is a tree as it is', () => {
    expect(evidence('plain-flooding', spread(wrong('plain-flooding'), lineTopology(5)))).toBeUndefined()
  })

  it('of a tree for each origin where everybody has every value from its origin', () => {
    expect(evidence('tree-per-origin', spread(wrong('tree-per-origin'), fullMeshTopology(5)))).toBeUndefined()
  })

  it('of different trees where values only ever go down a tree', () => {
    const downwards = createForwardingProgram((node, topology) => {
      const index = Object.keys(topology).indexOf(node.id)
      return allNeighbors(node, topology).filter((other) => Object.keys(topology).indexOf(other) > index)
    })
    const first = (topology: Topology) => ({
      ...{ topology, operations: [broadcast(100, 'n1', 1000), broadcast(200, 'n3', 1001, 'c2')] },
      until: 2000,
    })
    expect(
      evidence('inconsistent-trees', simulateProgram(downwards, first(fullMeshTopology(2)))),
    ).toBeUndefined()
  })

  it('of different trees where nobody passes on what nodes tell', () => {
    const originOnly = createForwardingProgram(allNeighbors)
    const ran = simulateProgram(
      (node) => {
        originOnly(node)
        const send = node.send
        node.on('relay', ({ message }) => void message)
        node.send = (to, body) => send(to, { ...body, type: 'relay' })
      },
      {
        topology: fullMeshTopology(4),
        operations: [broadcast(100, 'n1', 1000), broadcast(200, 'n2', 1001, 'c2')],
      },
    )
    expect(evidence('inconsistent-trees', ran)).toBeUndefined()
  })

  it('of values that go back by a receipt of another type', () => {
    const polite = createForwardingProgram(allNeighbors)
    const ran = spread((node) => {
      polite(node)
      node.on('got', () => {})
      node.filter(({ src, body }) => {
        if (body.type === 'broadcast' && src.startsWith('n'))
          node.send(src, { type: 'got', message: body.message })
        return true
      })
    }, lineTopology(2))
    expect(evidence('echoes-to-parent', ran)).toBeUndefined()
  })
})
