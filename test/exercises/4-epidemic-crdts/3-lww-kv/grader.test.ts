import { describe, expect, it } from 'vitest'
import {
  compareEntries,
  type Entry,
} from '../../../../exercises/4-epidemic-crdts/3-lww-kv/checks/entry-order.ts'
import { entriesOf } from '../../../../exercises/4-epidemic-crdts/3-lww-kv/checks/replica.ts'
import grader from '../../../../exercises/4-epidemic-crdts/3-lww-kv/grader.ts'
import { canonicalJson } from '../../../../lib/simulator/protocol/canonical-json.ts'
import type { Json } from '../../../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { createLwwStore, type LwwStoreOverrides } from '../../../support/lww-store.ts'
import { simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan, findFailedChecks, testScenarios } from '../../../support/task-grading.ts'

/** Which checks fail, in one run of each of these scenarios. */
function failing(habits: LwwStoreOverrides, scenarios: string[]): string[] {
  const failed = scenarios.flatMap((name) =>
    findFailedChecks(grader, simulateProgram(createLwwStore(habits), buildScenarioPlan(grader, name))),
  )
  return [...new Set(failed)]
}

const alone = ['talk', 'step-back', 'pairs', 'orders']

function byTs(compare: (one: number, other: number) => number): LwwStoreOverrides {
  return {
    shouldReplace: (held, incoming) =>
      (compare(incoming.ts, held.ts) || compareEntries({ ...incoming, ts: 0 }, { ...held, ts: 0 })) > 0,
  }
}

/** Where ts are equal, by the texts of the values. */
const byValues: LwwStoreOverrides = {
  shouldReplace: (held, incoming) =>
    (incoming.ts - held.ts || (JSON.stringify(incoming.value) > JSON.stringify(held.value) ? 1 : -1)) > 0,
}

const nameless = (entries: Map<string, Entry>) =>
  new Map([...entries].map(([key, entry]): [string, Entry] => [key, { ...entry, node: '' }]))

testScenarios(grader, { 'a right store': createLwwStore() })

/** By key, the values that clients bring in a plan, as texts. */
function broughtBy({ operations }: Plan): Map<string, string[]> {
  const brought = new Map<string, string[]>()
  const bring = (key: string, value: Json) =>
    brought.set(key, [...(brought.get(key) ?? []), canonicalJson(value)])
  for (const { body } of operations) {
    if (body.type === 'write') bring(body.key as string, body.value as Json)
    for (const [key, entry] of entriesOf(body.entries)) bring(key, entry.value)
  }
  return brought
}

describe('the scenarios of the store', () => {
  it('tell entries apart by their values, wherever replicas hear of each other', () => {
    const clusters = grader.scenarios.filter(({ name }) => !alone.includes(name))
    for (const { name } of clusters) {
      for (let seed = 1; seed <= 40; seed++) {
        for (const values of broughtBy(buildScenarioPlan(grader, name, seed)).values())
          expect(new Set(values).size).toBe(values.length)
      }
    }
  })

  it.each<[string, LwwStoreOverrides]>([
    [
      'compares ts as texts',
      byTs((one, other) => (String(one) > String(other) ? 1 : String(one) < String(other) ? -1 : 0)),
    ],
    ['compares ts in milliseconds', byTs((one, other) => Math.round(one * 1000) - Math.round(other * 1000))],
    [
      'takes a ts of 0 for none',
      { shouldReplace: (held, incoming) => !held.ts || compareEntries(incoming, held) > 0 },
    ],
    ['compares values where ts are equal', byValues],
    [
      'keeps what is far ahead of its clock out',
      { shouldReplace: (held, { ts }) => ts > held.ts && ts < 1767225660 },
    ],
    ['counts what it was given', { reportUpdatedCount: (_, all) => all }],
    ['tells no ts but that of its clock', { reportTimestamp: (_, node) => node.now() / 1000 }],
    ['shows nothing where null is', { readEntry: (entry) => (entry?.value === null ? undefined : entry) }],
  ])('are failed, alone, by one that %s', (_, habits) => {
    expect(failing(habits, alone)).not.toEqual([])
  })

  it.each<[string, LwwStoreOverrides, string]>([
    ['tells entries without their node', { selectEntries: nameless }, 'same-moment'],
    ['tells its peers every six seconds', { everyMs: 6000 }, 'same-moment'],
    ['waits for a second before it answers', { replyDelayMs: 1000 }, 'three'],
    ['puts over what is held whatever peers tell', { shouldReplaceFromPeer: () => true }, 'behind'],
    ['stamps by its clock', { nextTimestamp: (now) => now }, 'three'],
    ['counts from one write to the next', { nextTimestamp: (_, held) => (held?.ts ?? 0) + 1 }, 'three'],
  ])('are failed by a cluster of those that each %s', (_, habits, scenario) => {
    expect(failing(habits, [scenario])).not.toEqual([])
  })
})
