import { describe, expect, it } from 'vitest'
import { checkNoEchoes } from '../../../../lib/rules/checks/network/echoes.ts'
import { fullMeshTopology, lineTopology } from '../../../../lib/rules/scenarios/topologies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { expectFailure } from '../../../support/finding.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, simulateProgram, workload } from '../../../support/run.ts'
import { allNeighbors, createForwardingProgram } from '../../../support/tree-programs.ts'

const linePlan: Partial<Plan> = {
  topology: lineTopology(3),
  operations: [broadcast(100, 'n1', 4242)],
  until: 2000,
}

const check = (main: (node: Node) => void, plan: Partial<Plan> = {}) =>
  checkNoEchoes(simulateProgram(main, { ...linePlan, ...plan }), workload)

describe('checkNoEchoes passes', () => {
  it.each([
    ['nodes skip the sender', lineTopology(3)],
    ['two nodes get a value from a third and send it to each other', fullMeshTopology(3)],
  ])('when %s', (_, topology) => {
    expect(check(createForwardingProgram(allNeighbors), { topology })).toEqual({ kind: 'holds' })
  })

  it('when a client broadcasts the value again', () => {
    const main = (node: Node) => {
      createForwardingProgram(allNeighbors)(node)
      node.on('broadcast', ({ message }, { src }) => {
        for (const to of ['n1', 'n2']) if (to !== src) node.send(to, { type: 'broadcast', message })
        return { type: 'broadcast_ok' }
      })
    }
    const operations = [broadcast(100, 'n1', 4242, 'c1'), broadcast(500, 'n2', 4242, 'c2')]
    expect(check(main, { topology: lineTopology(2), operations })).toEqual({ kind: 'holds' })
  })
})

describe('checkNoEchoes fails', () => {
  const echo = createForwardingProgram(allNeighbors, undefined, { echoes: true })

  it('when nodes forward to the sender, and blames the link back to it', () => {
    expect(check(echo)).toMatchObject({
      reason: 'echo',
      at: 110,
      value: 4242,
      actual: 2,
      steps: [
        { node: 'n1', at: 100 },
        { kind: 'deliver', node: 'n2' },
        { node: 'n2', link: { from: 'n2', to: 'n1' }, isCause: true },
      ],
    })
  })

  it('when a timer echoes the value in a batch', () => {
    const delayedEcho = createForwardingProgram(
      allNeighbors,
      (node, to, message) => {
        node.after(30, () => node.send(to, { type: 'values', values: [message] }))
      },
      { echoes: true },
    )
    const main = (node: Node) => {
      delayedEcho(node)
      node.on('values', ({ values: [message] }, { src }) => {
        if (node.id === 'n2') node.after(30, () => node.send(src, { type: 'values', values: [message] }))
      })
    }
    expect(expectFailure(check(main, { topology: lineTopology(2) }))).toMatchObject({ at: 170 })
  })

  it('with a hint when the echo looks like an ack', () => {
    const main = (node: Node) => {
      createForwardingProgram(allNeighbors)(node)
      node.on('broadcast', ({ message }, { src }) => {
        node.send(src === 'c1' ? 'n2' : src, { type: src === 'c1' ? 'broadcast' : 'ack', message })
        return { type: 'broadcast_ok' }
      })
    }
    const run = simulateProgram(main, { ...linePlan, topology: lineTopology(2) })
    expect(expectFailure(checkNoEchoes(run, workload)).steps.at(-1)?.kind).toBe('note')
  })

  it("without that hint when the echo's message type also spreads values", () => {
    const viaRoot = (node: Node) => {
      const seen = installBroadcastHandlers(node, (value) =>
        node.send(node.id === 'n1' ? 'n2' : 'n1', { type: 'up', value }),
      )
      node.on('up', ({ value }) => {
        seen.add(value)
        for (const child of ['n2', 'n3']) node.send(child, { type: 'down', value })
      })
      node.on('down', ({ value }) => void seen.add(value))
    }
    const topology = { n1: ['n2', 'n3'], n2: ['n1'], n3: ['n1'] }
    const run = simulateProgram(viaRoot, { topology, operations: [broadcast(100, 'n2', 4242)], until: 2000 })
    expect(expectFailure(checkNoEchoes(run, workload)).steps.at(-1)?.kind).toBe('send')
  })
})
