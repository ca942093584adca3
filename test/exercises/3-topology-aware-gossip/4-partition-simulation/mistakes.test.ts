import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/3-topology-aware-gossip/4-partition-simulation/grader/grader.ts'
import { findMistake } from '../../../../lib/grading/evaluate/diagnose.ts'
import { evaluateRun, isRequiredFailure } from '../../../../lib/grading/evaluate/evaluate.ts'
import type { Run } from '../../../../lib/rules/checks/run.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { PlannedOperation } from '../../../../lib/simulator/trace/plan.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { findFailedChecks } from '../../../support/task-grading.ts'
import {
  acceptUnlessBlocked,
  broadcast,
  createProgram,
  heal,
  oneWayBlock,
  type ProgramOverrides,
  partition,
  simulate,
} from './fixtures.ts'

function diagnose(run: Run): string | undefined {
  const finding = expectFailure(
    evaluateRun(grader, run).findings.find(isRequiredFailure)?.finding ?? { kind: 'holds' },
  )
  return findMistake(grader.mistakes, [{ run, finding }], { failed: [run], passed: [] })?.mistake.slug
}

const fourNodes = { nodes: ['n1', 'n2', 'n3', 'n4'] }
/** The empty list must unblock n1's peers, so that it gets 4711. */
const changingLists = [
  partition(1000, 'n1', 'n2', 'n3', 'n4'),
  broadcast(1500, 'n2', 4711),
  partition(2000, 'n1'),
]

/** Forwards each value once, with no anti-entropy. */
const sendsOnce = (node: Node) => {
  createProgram({ skipsGossip: () => true })(node)
  const seen = installBroadcastHandlers(node, (message) => {
    for (const peer of node.peers) node.send(peer, { type: 'value', message })
  })
  node.on('value', ({ message }) => void seen.add(message))
}

const rejectsClients: ProgramOverrides = {
  accepts: (state, message) =>
    acceptUnlessBlocked(state, message) &&
    (state.blocked.size === 0 || state.node.peers.includes(message.src)),
}
const ignoresEmptyList: ProgramOverrides = {
  onPartition(state, blocked) {
    if (blocked.length > 0) state.blocked = new Set(blocked)
  },
}

const simulateBug = (bug: ProgramOverrides, operations: PlannedOperation[]) =>
  simulate(createProgram(bug), operations, fourNodes)

describe('a program that resends old values once, on heal', () => {
  it("isn't diagnosed as no-merge-after-heal", () => {
    const resendsOnHeal = (node: Node) => {
      sendsOnce(node)
      const known: Value[] = []
      node.on('value', ({ message }) => void known.push(message))
      node.on('heal', () => {
        for (const message of [...known, 1001]) node.send('n2', { type: 'value', message })
        return { type: 'heal_ok' }
      })
    }
    const operations = [broadcast(900, 'n1', 1001), partition(1000, 'n1', 'n2'), broadcast(1500, 'n2', 4711)]
    const diagnoseProgram = (main: ProgramMain) => diagnose(simulate(main, [...operations, heal(3000, 'n1')]))
    expect(diagnoseProgram(sendsOnce)).toBe('no-merge-after-heal')
    expect(diagnoseProgram(resendsOnHeal)).not.toBe('no-merge-after-heal')
  })
})

it('diagnoses an ignored empty list as a blocklist that was not replaced', () => {
  expect(diagnose(simulateBug(ignoresEmptyList, changingLists))).toBe('blocklist-not-replaced')
})

it('fails the availability check for a node that rejects clients', () => {
  expect(findFailedChecks(grader, simulateBug(rejectsClients, oneWayBlock))).toContain('available')
})
