import { describe, expect, it } from 'vitest'
import { converges } from '../../../exercises/4-epidemic-crdts/5-kv-benchmark/grader/checks.ts'
import { orSet } from '../../../exercises/5-beyond-the-track/3-orset/grader/checks.ts'
import { explainFailure } from '../../../lib/analysis/explain/explain.ts'
import { getBlame } from '../../../lib/report/blame.ts'
import { toFailureDetails } from '../../../lib/report/failure-details.ts'
import type { CheckResult } from '../../../lib/report/report.ts'
import { applyRule, type Rule } from '../../../lib/rules/checks/finding.ts'
import type { Run } from '../../../lib/rules/checks/run.ts'
import { checkSetConvergence } from '../../../lib/rules/checks/sets/set-checks.ts'
import { elementsObserver } from '../../../lib/rules/scenarios/replicas.ts'
import { expectFailure } from '../../support/finding.ts'
import type { ProgramMain } from '../../support/in-process-program.ts'
import { runKvStore, write } from '../../support/kv-store.ts'
import { simulateProgram } from '../../support/run.ts'

/** The nodes that Why and the table mark, and those whose received messages the explanation shows. */
function explain(rule: Rule, run: Run) {
  const finding = expectFailure(applyRule(rule, run))
  const check = { id: 'convergence', required: true, ...toFailureDetails(finding) } as CheckResult
  const explanation = explainFailure(check, run)
  return {
    marked: getBlame(explanation).marks.map(({ node }) => node),
    arrows: explanation.events.flatMap(({ arrow }) => (arrow ? `${arrow.from}>${arrow.to}` : [])),
    opensOn: explanation.events[explanation.opensOn],
    finding,
  }
}

describe('an OR-Set', () => {
  /** Forgets a remove that arrives before its add. Adds take 2 s to reach n2. */
  const forgetsEarlyRemoves: ProgramMain = (node) => {
    const tags = new Set<string>()
    let count = 0
    node.on('add', () => {
      const tag = `${node.id}#${++count}`
      tags.add(tag)
      for (const peer of node.peers)
        node.after(peer === 'n2' ? 2000 : 1, () => node.send(peer, { type: 'added', tag }))
      return { type: 'add_ok' }
    })
    node.on('remove', () => {
      for (const peer of node.peers) node.send(peer, { type: 'removed', removed: [...tags] })
      tags.clear()
      return { type: 'remove_ok' }
    })
    node.on('added', ({ tag }) => void tags.add(tag))
    node.on('removed', ({ removed }) => {
      for (const tag of removed) tags.delete(tag)
    })
    node.on('read', () => ({ type: 'read_ok', elements: tags.size > 0 ? [1111] : [] }))
  }

  function explainAdds(times: number[]) {
    const operations = [
      ...times.map((at) => ({ at, client: 'c1', node: 'n3', body: { type: 'add', element: 1111 } })),
      { at: 1000, client: 'c2', node: 'n1', body: { type: 'remove', element: 1111 } },
    ]
    const plan = { nodes: ['n1', 'n2', 'n3'], operations, contract: {}, observe: elementsObserver }
    return explain((run) => checkSetConvergence(run, orSet), simulateProgram(forgetsEarlyRemoves, plan))
  }

  it('marks the one node that got the remove before the add', () => {
    expect(explainAdds([100])).toMatchObject({
      marked: ['n2'],
      arrows: ['n1>n2', 'n3>n2'],
      opensOn: { node: 'n2', at: 2110 },
    })
  })

  it("marks no node if reads can't show whether the remove observed a second add", () => {
    expect(explainAdds([100, 200])).toMatchObject({ marked: [], finding: { isUndecided: true } })
  })
})

describe('a register', () => {
  it('marks no node if each kept its own of two concurrent writes, and shows both deliveries', () => {
    const writes = [write(1000, 'n1', 'x', 1001), write(1000, 'n2', 'x', 1002)]
    const { marked, arrows } = explain(converges, runKvStore({ wins: () => false }, writes))
    expect(marked).toEqual([])
    expect(arrows.sort()).toEqual(['n1>n2', 'n2>n1'])
  })

  it('marks the node with an overwritten value, and not the one that never got that value', () => {
    // n1 sends its first write only to n2, and its second to both peers. n2 rejects the second.
    let sent = 0
    let conflicts = 0
    const run = runKvStore(
      { selectPeers: (node) => (sent++ === 0 ? ['n2'] : node.peers), wins: () => conflicts++ === 0 },
      [write(1000, 'n1', 'x', 1001), write(1100, 'n1', 'x', 1002)],
    )
    expect(explain(converges, run)).toMatchObject({
      marked: ['n2'],
      finding: { expected: 1002, actual: 1001 },
    })
  })
})
