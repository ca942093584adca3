import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/1-naive-broadcast/3-random-gossip/grader.ts'
import { fullMeshTopology } from '../../../../lib/grading/scenarios/topologies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import pushForever from '../../../../solutions/1-naive-broadcast/3-random-gossip/variants/push-forever.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers, storeOnlyProgram } from '../../../support/programs.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'
import { createEvidenceFinder, detectMistakes, loadBuggyPrograms } from '../../../support/task-grading.ts'

const evidence = createEvidenceFinder(grader)

const plan: Partial<Plan> = {
  topology: fullMeshTopology(5),
  loss: 0.2,
  operations: [broadcast(300, 'n1', 1001, 'c1'), broadcast(320, 'n1', 1002, 'c2')],
  until: 8000,
}

const wrong = await loadBuggyPrograms('1-naive-broadcast/3-random-gossip')
const proved = (main: ProgramMain, more: Partial<Plan> = {}) =>
  detectMistakes(grader, simulateProgram(main, { ...plan, ...more }))
/** What is said of the program that makes this mistake. */
const told = (slug: string, more: Partial<Plan> = {}) =>
  evidence(slug, simulateProgram(wrong(slug), { ...plan, ...more }))

describe('the evidence', () => {
  it.each([1, 2, 3, 4, 5])('proves nothing against a right program (seed %i)', (seed) => {
    expect(proved(pushForever, { seed })).toEqual([])
  })

  it.each([1, 2, 3, 4, 5])('proves nothing where nobody gossips (seed %i)', (seed) => {
    expect(proved(storeOnlyProgram, { seed })).toEqual([])
  })

  it.each<[string, Partial<Plan>]>([
    ['gossips-to-self', {}],
    ['with-replacement', {}],
    ['fixed-neighbours', {}],
    ['one-shot', { loss: 0.5 }],
    ['newest-only', {}],
  ])('proves %s, and nothing else', (slug, more) => {
    expect(proved(wrong(slug), more)).toEqual([slug])
  })
})

describe('its sentence', () => {
  it('counts what a node told itself', () => {
    expect(told('gossips-to-self')).toMatch(
      /^n\d sent \d+ of its \d+ messages to itself, the first at \d00 ms\.$/,
    )
  })

  it('shows a double draw', () => {
    expect(told('with-replacement')).toMatch(
      /^In \d+ of \d+ rounds a node was drawn more than once; at \d00 ms n\d drew (n\d, ){2}n\d\.$/,
    )
  })

  it('names the neighbour that is left out', () => {
    expect(told('fixed-neighbours')).toMatch(
      /^n1 made \d+ rounds, every one to n2, n3 and n4; to n5, also a neighbour, it never sent anything\.$/,
    )
  })

  it('says so too of a node whose timer goes on and has no news', () => {
    const newsOnly = (node: Node) => {
      let news: Value[] = []
      installBroadcastHandlers(node, (message) => news.push(message))
      node.every(200, () => {
        for (const peer of node.peers) node.send(peer, { type: 'gossip', messages: news })
        news = []
      })
    }
    expect(
      evidence('one-shot', simulateProgram(newsOnly, { ...plan, topology: fullMeshTopology(2), loss: 1 })),
    ).toBe(
      'n1 sent 1001 to n2 at 400 ms and never again; nor did any node repeat any value. At the end n2 is without it.',
    )
  })

  it('says when a value was told for the only time', () => {
    expect(told('one-shot', { topology: fullMeshTopology(2), loss: 1 })).toBe(
      'n1 sent 1001 to n2 at 300 ms and never again; nor did any node repeat any value. At the end n2 is without it.',
    )
  })

  it('sets the value that is repeated against the one that is not', () => {
    expect(told('newest-only')).toMatch(
      /^From 400 ms on n1 knew 1001 and 1002\. It sent 1002 \d+ times and 1001 not once more, though a node still lacks that one\.$/,
    )
  })
})

describe('it is too little', () => {
  it('for fixed neighbours after a few rounds, which may be chance', () => {
    expect(told('fixed-neighbours', { until: 1000 })).toBeUndefined()
  })

  it('for fixed neighbours where there are no others', () => {
    expect(told('fixed-neighbours', { topology: fullMeshTopology(4) })).toBeUndefined()
  })

  it('for one shot when everything arrived', () => {
    expect(told('one-shot', { topology: fullMeshTopology(2), loss: 0 })).toBeUndefined()
  })

  it('for one shot when the run ended at once', () => {
    expect(told('one-shot', { topology: fullMeshTopology(2), loss: 1, until: 900 })).toBeUndefined()
  })

  it('for the newest only when there was only one', () => {
    expect(told('newest-only', { operations: [broadcast(300, 'n1', 1001)], loss: 1 })).toBeUndefined()
  })
})
