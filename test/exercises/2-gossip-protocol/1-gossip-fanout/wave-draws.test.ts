import { describe, expect, it } from 'vitest'
import {
  drawsEvenly,
  drawsOf,
} from '../../../../exercises/2-gossip-protocol/1-gossip-fanout/checks/wave-draws.ts'
import { toShuffled } from '../../../../lib/grading/scenarios/sampling.ts'
import type { PlannedOperation } from '../../../../lib/simulator/trace/plan.ts'
import { expectFailure } from '../../../support/finding.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'
import { type Draw, firstOf, wavesPlan, waving } from './waves.ts'

const falseAlarm = 1e-7
const candidates = (peers: readonly string[], src: string) => peers.filter((peer) => peer !== src)
const atRandom: Draw = (node, src) => ({
  peers: toShuffled(() => node.random(), candidates(node.peers, src)).slice(0, 2),
})
const bySorting: Draw = (node, src) => ({
  peers: candidates(node.peers, src)
    .sort(() => node.random() - 0.5)
    .slice(0, 2),
})

const values = (many: number, nodes: number): PlannedOperation[] =>
  Array.from({ length: many }, (_, index) =>
    broadcast(100 * (index + 1), `n${1 + (index % nodes)}`, 1000 + index, `c${index + 1}`),
  )
const ranWith = (draw: Draw, many = 80, nodes = 5) => {
  const plan = { ...wavesPlan(nodes, values(many, nodes)), until: 100 * many + 2000 }
  return simulateProgram(waving(draw), plan)
}

describe('peers drawn anew for every value', () => {
  const ran = ranWith(atRandom)

  it('are even', () => {
    expect(drawsEvenly(ran, falseAlarm)).toEqual({ kind: 'holds' })
  })

  it('are all counted, against as many that dice would have drawn', () => {
    const sum = (cells: number[]) => cells.reduce((total, cell) => total + cell, 0)
    const draws = drawsOf(ran)
    expect(sum(draws.flatMap(({ times }) => times))).toBe(ran.index.serverMessages.length)
    for (const { node, peers, times, expected } of draws) {
      expect(peers).not.toContain(node)
      expect(sum(expected)).toBeCloseTo(sum(times), 9)
    }
  })

  it('leave those out that had no choice', () => {
    const [all] = drawsOf(ranWith(firstOf(2), 10, 3))
    expect(all).toMatchObject({ times: [0, 0], expected: [0, 0] })
  })

  it('are not called uneven where some waves are too large', () => {
    const more: Draw = (node, src, value) => ({
      peers: toShuffled(() => node.random(), candidates(node.peers, src)).slice(
        0,
        Number(value) % 3 === 0 ? 5 : 2,
      ),
    })
    expect(drawsEvenly(ranWith(more, 300, 8), falseAlarm)).toEqual({ kind: 'holds' })
  })

  it('say nothing where there are too few', () => {
    expect(drawsEvenly(ranWith(firstOf(2), 8), falseAlarm)).toEqual({ kind: 'holds' })
  })
})

describe('peers that are not', () => {
  it('are found out where they are always the first', () => {
    const { message, chain } = expectFailure(drawsEvenly(ranWith(firstOf(2)), falseAlarm))
    expect(message).toMatch(
      /^The peers are not drawn evenly\. Over \d+ forwards χ² is \d+; where all peers are equally likely, it exceeds \d+ less than once in 10,000,000 times\.$/,
    )
    expect(chain?.[0]).toMatch(
      /^n\d sent \d+ forwards; dice would have given each peer about [\d.]+ to [\d.]+\. It sent \d+ to n\d.*, and none to n\d/,
    )
  })

  it('are found out where a list is sorted by dice', () => {
    expect(drawsEvenly(ranWith(bySorting, 300, 8), falseAlarm).kind).toBe('fails')
  })
})
