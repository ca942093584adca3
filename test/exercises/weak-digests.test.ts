import { describe, expect, it } from 'vitest'
import healing from '../../exercises/1-naive-broadcast/5-partition-healing/grader/grader.ts'
import timer from '../../exercises/2-gossip-protocol/3-gossip-timer/grader/grader.ts'
import antiEntropy from '../../exercises/2-gossip-protocol/4-anti-entropy/grader/grader.ts'
import tuning from '../../exercises/2-gossip-protocol/5-tuning/grader/grader.ts'
import hybrid from '../../exercises/3-topology-aware-gossip/3-hybrid-gossip/grader/grader.ts'
import blocklist from '../../exercises/3-topology-aware-gossip/4-partition-simulation/grader/grader.ts'
import gset from '../../exercises/4-epidemic-crdts/1-gset/grader/grader.ts'
import twoPhaseSet from '../../exercises/4-epidemic-crdts/2-twopset/grader/grader.ts'
import orSet from '../../exercises/5-beyond-the-track/3-orset/grader/grader.ts'
import { evaluateRun } from '../../lib/grading/evaluate/evaluate.ts'
import type { Grader } from '../../lib/rules/grader/grader.ts'
import { planRuns } from '../../lib/rules/grader/planned-runs.ts'
import type { Value } from '../../lib/simulator/protocol/message.ts'
import type { ProgramMain } from '../support/in-process-program.ts'
import { runPlan } from '../support/run.ts'
import { buildScenarioPlan, findFailedChecks } from '../support/task-grading.ts'
import { createSyncer, exactDigest } from './2-gossip-protocol/4-anti-entropy/syncer.ts'

type Digest = (values: Value[]) => string

/** Floods each write, resends it for three rounds, and then relies on the digest. It serves every set task. */
function createProgram(digest: Digest, intervalMs: number, readField: string): ProgramMain {
  return (node) => {
    const seen = new Set<Value>()
    let blocked: string[] = []
    function write(value: Value, type: string) {
      seen.add(value)
      for (const round of [0, 1, 2, 3])
        for (const peer of node.peers)
          node.after(round * intervalMs, () => node.send(peer, { type: 'values', values: [value] }))
      return { type }
    }
    function block(peers: string[], type: string) {
      blocked = peers
      return { type }
    }
    node.filter(({ src }) => !blocked.includes(src))
    node.on('partition', (body) => block(body.blocked, 'partition_ok'))
    node.on('heal', () => block([], 'heal_ok'))
    node.on('topology', () => ({ type: 'topology_ok' }))
    node.on('broadcast', ({ message }) => write(message, 'broadcast_ok'))
    node.on('add', ({ element }) => write(element, 'add_ok'))
    node.on('read', () => ({ type: 'read_ok', [readField]: [...seen] }))
    node.on('values', ({ values }) => {
      for (const value of values) seen.add(value)
    })
    node.on('compare', (body, { src }) => {
      if (body.digest !== digest([...seen])) node.send(src, { type: 'values', values: [...seen] })
    })
    node.every(intervalMs, () => {
      for (const peer of node.peers) node.send(peer, { type: 'compare', digest: digest([...seen]) })
    })
  }
}

/** The distinct outcomes of the convergence check in the `lookalikes` runs. */
function judge(grader: Grader, digest: Digest, intervalMs: number, seed = 1): string[] {
  const program = createProgram(digest, intervalMs, 'add' in grader.contract ? 'elements' : 'messages')
  const outcomes = planRuns(grader, seed)
    .filter(({ scenario }) => scenario.name === 'lookalikes')
    .flatMap(({ plan }) => evaluateRun(grader, runPlan(program, plan)).findings)
    .filter(({ check, finding }) => check.id === 'convergence' && finding.kind !== 'skipped')
    .map(({ finding }) => finding.kind)
  return [...new Set(outcomes)]
}

/** Exact for strings, so that only a pair of numeric sets can expose it. */
const statistics: Digest = (values) => {
  const numbers = values.filter((value) => typeof value === 'number')
  const sum = numbers.reduce((a, b) => a + b, 0)
  const xor = numbers.reduce((a, b) => a ^ b, 0)
  const strings = exactDigest(values.filter((value) => typeof value === 'string'))
  return [numbers.length, sum, xor, Math.min(...numbers), Math.max(...numbers), strings].join()
}

it.each([
  ['1.5', healing],
  ['2.3', timer],
  ['2.5', tuning],
  ['3.3', hybrid],
  ['3.4', blocklist],
  ['4.1', gset],
  ['4.2', twoPhaseSet],
  ['5.3', orSet],
])('%s heals sets that a weak digest confuses', (_, grader) => {
  expect(judge(grader, statistics, 1000)).toContain('fails')
  expect(judge(grader, exactDigest, 1000)).toEqual(['holds'])
})

describe('2.4', () => {
  it.each<[string, number, Digest]>([
    ['statistics', 50, statistics],
    [
      'concatenated values',
      500,
      (values) =>
        values
          .map((value) => JSON.stringify(value))
          .sort()
          .join(''),
    ],
    ['values as strings', 3000, (values) => exactDigest(values.map(String))],
  ])('rejects a digest of %s, with rounds of %i ms', (_, intervalMs, digest) => {
    for (const seed of [1, 2, 3]) expect(judge(antiEntropy, digest, intervalMs, seed)).toContain('fails')
    expect(judge(antiEntropy, exactDigest, intervalMs)).toEqual(['holds'])
  })

  it("doesn't let a later partition excuse an overdue repair", () => {
    // In lockstep, both nodes have 1,000 values at their first round. The sizes differ only after the partition.
    const comparesSizes = createSyncer({ digest: (values) => values.length })
    const run = runPlan(comparesSizes, buildScenarioPlan(antiEntropy, 'small-difference'))
    expect(findFailedChecks(antiEntropy, run)).toContain('convergence')
  })
})
