import { assert, expect, it } from 'vitest'
import {
  neverOversells,
  sellsOut,
  servesLoneBuyers,
} from '../../../../exercises/5-beyond-the-track/4-last-seat/grader/checks.ts'
import grader from '../../../../exercises/5-beyond-the-track/4-last-seat/grader/grader.ts'
import stub from '../../../../exercises/5-beyond-the-track/4-last-seat/stub.ts'
import { requestReduction } from '../../../../lib/grading/shrink/plan-reductions.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import { findCauseStep } from '../../../../lib/rules/checks/steps.ts'
import fixedShares from '../../../../solutions/5-beyond-the-track/4-last-seat/mistakes/no-rebalancing.ts'
import majority from '../../../../solutions/5-beyond-the-track/4-last-seat/references/majority.ts'
import ledger from '../../../../solutions/5-beyond-the-track/4-last-seat/variants/gossiped-ledger.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { runPlan } from '../../../support/run.ts'
import {
  buildScenarioPlan,
  diagnoseProgram,
  findFailedChecks,
  testScenarios,
} from '../../../support/task-grading.ts'

testScenarios(grader, { 'a ledger': ledger })

it('passes the stub with a single seller, but catches it overselling in a partition', () => {
  expect(findFailedChecks(grader, runPlan(stub, buildScenarioPlan(grader, 'hot-node')))).toEqual([])
  expect(findFailedChecks(grader, runPlan(stub, buildScenarioPlan(grader, 'partition')))).toEqual([
    'no-overselling',
  ])
  expect(diagnoseProgram(grader, ['partition'], stub)).toEqual(['sells-full-inventory'])
})

it('passes fixed shares in a partition, but fails them when all buyers use one node', () => {
  expect(findFailedChecks(grader, runPlan(fixedShares, buildScenarioPlan(grader, 'partition')))).toEqual([])
  expect(findFailedChecks(grader, runPlan(fixedShares, buildScenarioPlan(grader, 'hot-node')))).toEqual([
    'no-false-rejections',
    'sold-out',
  ])
  expect(diagnoseProgram(grader, ['hot-node'], fixedShares)).toEqual(['no-rebalancing'])
})

it("fails a majority vote, because the minority side can't sell", () => {
  const run = runPlan(majority, buildScenarioPlan(grader, 'partition'))
  expect(findFailedChecks(grader, run)).toContain('partition-sales')
})

it('keeps every "open" when shrinking removes requests', () => {
  const plan = buildScenarioPlan(grader, 'generated')
  const [smaller] = requestReduction.keep(plan, (part) => part === plan.operations.length - 1)
  expect(smaller?.operations.map(({ body }) => body.type)).toEqual([...plan.nodes.map(() => 'open'), 'buy'])
})

/** Moves one seat at a time, and ignores a request that is older than the sender's last heartbeat. */
const ignoresOlderRequests: ProgramMain = (node) => {
  const [peer = ''] = node.peers
  let left = 0
  let sent = 0
  let newest = 0
  node.on('open', ({ seats }) => {
    left = seats / 2
    return { type: 'open_ok' }
  })
  node.on('left', () => ({ type: 'left_ok', left }))
  node.every(1000, () => node.send(peer, { type: 'heartbeat', count: ++sent }))
  node.on('heartbeat', ({ count }) => {
    newest = count
  })
  node.on('ask', ({ count }) => {
    if (count < newest || left === 0) return
    left--
    node.send(peer, { type: 'give' })
  })
  node.on('give', () => {
    left++
  })
  node.on('buy', (_, request) => {
    if (left === 0) node.send(peer, { type: 'ask', count: ++sent })
    node.after(100, () => {
      node.reply(request, left === 0 ? { type: 'error', code: 22 } : { type: 'buy_ok' })
      left = Math.max(0, left - 1)
    })
  })
}

it('shows the request for seats that was overtaken and ignored', () => {
  const run = runPlan(ignoresOlderRequests, buildScenarioPlan(grader, 'overtaken-requests'))
  const { steps = [] } = expectFailure(applyRule(servesLoneBuyers, run))
  // The seventh buyer, at 20,995 ms, is the first to find n2 sold out. Its request takes 20 ms.
  expect(steps.find(({ text }) => text.includes('"heartbeat" later, but that arrived first'))?.at).toBe(
    21_015,
  )
})

/** Sends each transfer once, as an increment. */
const addsEachCopy: ProgramMain = (node) => {
  let left = 0
  node.on('open', () => {
    left = 10
    return { type: 'open_ok' }
  })
  node.on('left', () => ({ type: 'left_ok', left }))
  node.on('need', (_, { src }) => {
    if (left > 0) node.send(src, { type: 'grant', seats: left })
    left = 0
  })
  node.on('grant', ({ seats }) => {
    left += seats
  })
  node.on('buy', () => {
    if (left <= 1) for (const peer of node.peers) node.send(peer, { type: 'need' })
    if (left === 0) throw node.error(22, 'none left')
    left--
    return { type: 'buy_ok' }
  })
}

it('points at the duplicate that first created seats', () => {
  const run = runPlan(addsEachCopy, { ...buildScenarioPlan(grader, 'hot-node'), duplicate: 1 })
  const cause =
    run.trace.events[findCauseStep(expectFailure(applyRule(neverOversells, run)).steps)?.eventId ?? -1]
  assert(cause?.kind === 'deliver')
  expect(run.index.sent[cause.message]?.event.body.type).toBe('grant')
  expect(run.index.sent[cause.message]?.deliveries[1]).toBe(cause)
})

it('points at a transfer that was lost', () => {
  const run = runPlan(addsEachCopy, { ...buildScenarioPlan(grader, 'hot-node'), loss: 0.5 })
  const { reason, steps } = expectFailure(applyRule(sellsOut, run))
  const lostGrants = run.index.serverMessages.filter(
    ({ event, drops }) => event.body.type === 'grant' && drops.length > 0,
  )
  expect(reason).toBe('seats-lost')
  expect(lostGrants.map(({ event }) => event.id)).toContain(
    steps.find(({ kind, link }) => kind === 'send' && link)?.eventId,
  )
})
