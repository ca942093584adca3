import { expect, it } from 'vitest'
import {
  dropsCrashedNodes,
  hasValidLists,
  limitsMessageSize,
} from '../../../../exercises/5-beyond-the-track/1-swim/grader/checks.ts'
import grader from '../../../../exercises/5-beyond-the-track/1-swim/grader/grader.ts'
import { findMistake } from '../../../../lib/grading/evaluate/diagnose.ts'
import { evaluateRun } from '../../../../lib/grading/evaluate/evaluate.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import heartbeats from '../../../../solutions/5-beyond-the-track/1-swim/references/heartbeats.ts'
import { expectFailure } from '../../../support/finding.ts'
import { runPlan } from '../../../support/run.ts'
import { buildScenarioPlan, findFailedChecks } from '../../../support/task-grading.ts'

const alive = (node: string) => ({ node, state: 'alive', incarnation: 0 })
type Entry = ReturnType<typeof alive>

/** A node that sends nothing and reports `listMembers()`. Its no-op timer makes the simulator sample it every second. */
const createProgram = (listMembers: (members: Entry[], at: number) => Entry[]) => (node: Node) => {
  node.every(1000, () => {})
  const start = node.now()
  node.on('members', () => ({
    type: 'members_ok',
    members: listMembers(node.nodeIds.map(alive), node.now() - start),
  }))
}

/** Pings n1 at 3 s, and suspects it from 4 s to 25 s, except while `isDropped`. */
const createDetector = (isDropped: (at: number) => boolean) => (node: Node) => {
  node.on('ping', () => {})
  node.after(3000, () => node.send('n1', { type: 'ping' }))
  createProgram(([, ...others], at) => {
    const state = at >= 4000 && at < 25_000 && node.id !== 'n1' ? 'suspect' : 'alive'
    return isDropped(at) ? others : [{ ...alive('n1'), state }, ...others]
  })(node)
}

it.each<[string, string | undefined, (members: Entry[]) => Entry[]]>([
  ['initial-member-missing', 'n1', (members) => members.slice(1)],
  ['duplicate-member', 'n1', (members) => [...members, alive('n1')]],
  ['duplicate-member', 'n2', (members) => [...members, { ...alive('n2'), state: 'suspect' }]],
  ['invalid-member-state', undefined, (members) => members.map((entry) => ({ ...entry, state: 'dead' }))],
])('rejects a malformed list with %s', (reason, member, listMembers) => {
  const finding = expectFailure(
    applyRule(hasValidLists, runPlan(createProgram(listMembers), buildScenarioPlan(grader, 'broken-link'))),
  )
  expect([finding.reason, finding.value]).toEqual([reason, member])
})

it.each<[string, (at: number) => boolean, string[]]>([
  ['just in time', (at) => at >= 34_000, []],
  ['a second late', (at) => at >= 35_000, ['crash-detection']],
  ['before it crashed', (at) => at >= 1000, ['no-false-drops']],
  ['and listed again', (at) => at >= 14_000 && at < 36_000, ['crash-detection']],
])('grades a crashed node that is dropped %s, without a diagnosis', (_, isDropped, failed) => {
  const run = runPlan(createDetector(isDropped), {
    ...buildScenarioPlan(grader, 'crash'),
    faults: [{ kind: 'crash', node: 'n1', at: 2000 }],
    until: 40_000,
  })
  expect(findFailedChecks(grader, run)).toEqual(failed)
  const failures = evaluateRun(grader, run).findings.flatMap(({ finding }) =>
    finding.kind === 'fails' ? { run, finding } : [],
  )
  expect(findMistake(grader.mistakes, failures, { failed: [run], passed: [] })).toBeUndefined()
})

it.each([
  [8, 'holds'],
  [9, 'fails'],
])('with %i node IDs in a message, the size check %s', (count, kind) => {
  const program = (node: Node) =>
    node.send('n1', { type: 'ping', updates: node.nodeIds.slice(0, count).join() })
  expect(applyRule(limitsMessageSize, runPlan(program, buildScenarioPlan(grader, 'fault-free'))).kind).toBe(
    kind,
  )
})

it('limits message size in a run where more than 8 entries change', () => {
  const { faults, scenario } = buildScenarioPlan(grader, 'generated-rolling')
  const victims = new Set(faults.flatMap((fault) => (fault.kind === 'crash' ? fault.node : [])))
  expect(victims.size).toBeGreaterThan(8)
  expect(grader.checks.find(({ id }) => id === 'message-size')?.scenarios).toContain(scenario)
})

it('fails all-to-all heartbeats for their load', () => {
  const run = runPlan(heartbeats, { ...buildScenarioPlan(grader, 'fault-free'), until: 3000 })
  expect(findFailedChecks(grader, run)).toEqual(['load'])
})

it('applies the deadline again when a node crashes a second time', () => {
  const program = createDetector((at) => at >= 14_000 && at < 25_000)
  const findFailures = (until: number) =>
    findFailedChecks(
      grader,
      runPlan(program, {
        ...buildScenarioPlan(grader, 'crash'),
        faults: [
          { kind: 'crash', node: 'n1', at: 2000, restartAt: 20_000 },
          { kind: 'crash', node: 'n1', at: 36_000 },
        ],
        until,
      }),
    )
  expect([findFailures(67_000), findFailures(69_000)]).toEqual([[], ['crash-detection']])
})

function explainCrashOfN1(program: (node: Node) => void) {
  const faults = [{ kind: 'crash' as const, node: 'n1', at: 2000 }]
  const run = runPlan(program, { ...buildScenarioPlan(grader, 'crash'), faults, until: 40_000 })
  return expectFailure(applyRule(dropsCrashedNodes, run)).steps
}

it.each([
  ['dropped-without-suspicion', 'alive'],
  ['suspected-without-ping', 'suspect'],
])('rejects a silent detector with %s', (reason, state) => {
  const program = createProgram(([, ...others], at) =>
    at >= 14_000 ? others : [{ ...alive('n1'), state: at >= 4000 ? state : 'alive' }, ...others],
  )
  const faults = [{ kind: 'crash' as const, node: 'n1', at: 2000 }]
  const run = runPlan(program, { ...buildScenarioPlan(grader, 'crash'), faults, until: 40_000 })
  expect(applyRule(dropsCrashedNodes, run)).toMatchObject({ reason })
})

it('shows the probe of a crashed node that no node suspected', () => {
  const steps = explainCrashOfN1((node) => {
    createProgram((members) => members)(node)
    node.on('ping', () => {})
    node.on('ping_req', () => node.send('n2', { type: 'ping' }))
    if (node.id !== 'n2') return
    node.after(3000, () => node.send('n1', { type: 'ping' }))
    node.after(3300, () => node.send('n3', { type: 'ping_req', target: 'n1' }))
  })
  expect(steps).toMatchObject([
    { kind: 'crash' },
    { link: { from: 'n2', to: 'n1' } },
    { link: { from: 'n2', to: 'n3' } },
    { link: { from: 'n3', to: 'n2' } },
    { kind: 'missing', isCause: true },
    { kind: 'missing', node: 'n2' },
  ])
})

it('shows a suspicion that never reached the node that still lists the member', () => {
  const steps = explainCrashOfN1((node) =>
    createProgram((members, at) =>
      members.map((entry) =>
        node.id === 'n3' && entry.node === 'n1' && at >= 5000 ? { ...entry, state: 'suspect' } : entry,
      ),
    )(node),
  )
  expect(steps).toMatchObject([
    { kind: 'crash' },
    { kind: 'learn', node: 'n3' },
    { kind: 'missing', node: 'n2', isCause: true },
    { kind: 'missing', node: 'n2' },
  ])
})

it.each([
  ['the outdated message if another suspicion ran out', true, 'n1', 'deliver'],
  ["the suspicion if the only message doesn't name the suspect", true, 'n3', 'learn'],
  ['no message if no suspicion ever ran out', false, 'n1', undefined],
])('for a suspect that is never dropped, blames %s', (_, doesN3Drop, named, kind) => {
  const steps = explainCrashOfN1((node) => {
    node.on('ping', () => {})
    // n4 never learns of the crash.
    if (node.id === 'n4') node.after(8000, () => node.send('n2', { type: 'ping', named }))
    createProgram(([, ...others], at) => {
      if (doesN3Drop && node.id === 'n3' && at >= 15_000) return others
      return [{ ...alive('n1'), state: at >= 5000 && node.id !== 'n4' ? 'suspect' : 'alive' }, ...others]
    })(node)
  })
  expect(steps.find(({ isCause }) => isCause)?.kind).toBe(kind)
})
