import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/4-epidemic-crdts/3-lww-kv/grader/grader.ts'
import type { Entry } from '../../../../exercises/4-epidemic-crdts/3-lww-kv/grader/model.ts'
import { compareEntries } from '../../../../lib/rules/checks/store/write-order.ts'
import { canonicalJson } from '../../../../lib/simulator/protocol/canonical-json.ts'
import type { Json } from '../../../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { createLwwStore, type LwwStoreOverrides } from '../../../support/lww-store.ts'
import { simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan, findFailedChecks, testScenarios } from '../../../support/task-grading.ts'

/** Runs each scenario with the seed, and returns the IDs of the failed checks. */
function gradeStore(overrides: LwwStoreOverrides, scenarios: string[], seed = 1): string[] {
  const failed = scenarios.flatMap((name) =>
    findFailedChecks(
      grader,
      simulateProgram(createLwwStore(overrides), buildScenarioPlan(grader, name, seed)),
    ),
  )
  return [...new Set(failed)]
}

const isolatedScenarios = ['script', 'clock-jump', 'merge-orders']

function withTimestampOrder(compare: (a: number, b: number) => number): LwwStoreOverrides {
  return {
    shouldReplace: (current, incoming) =>
      (compare(incoming.ts, current.ts) || compareEntries({ ...incoming, ts: 0 }, { ...current, ts: 0 })) > 0,
  }
}

const breaksTiesByValue: LwwStoreOverrides = {
  shouldReplace: (current, incoming) =>
    (incoming.ts - current.ts || (JSON.stringify(incoming.value) > JSON.stringify(current.value) ? 1 : -1)) >
    0,
}

const stripNodeIds = (entries: Map<string, Entry>) =>
  new Map([...entries].map(([key, entry]): [string, Entry] => [key, { ...entry, node: '' }]))

testScenarios(grader, { 'a correct store': createLwwStore() })

/** The values that clients submit for each key, as canonical JSON. */
function groupValuesByKey({ operations }: Plan): Map<string, string[]> {
  const valuesByKey = new Map<string, string[]>()
  const add = (key: string, value: Json) =>
    valuesByKey.set(key, [...(valuesByKey.get(key) ?? []), canonicalJson(value)])
  for (const { body } of operations) {
    if (body.type === 'write') add(body.key as string, body.value as Json)
    for (const [key, entry] of Object.entries((body.entries ?? {}) as Record<string, Entry>))
      add(key, entry.value)
  }
  return valuesByKey
}

describe('scenarios', () => {
  it('never reuse a value for a key when replicas can communicate, except in runs that test repeated values', () => {
    const clusters = grader.scenarios.filter(
      ({ name }) => ![...isolatedScenarios, 'generated', 'last-merge'].includes(name),
    )
    for (const { name } of clusters) {
      for (let seed = 1; seed <= 40; seed++) {
        for (const values of groupValuesByKey(buildScenarioPlan(grader, name, seed)).values())
          expect(new Set(values).size).toBe(values.length)
      }
    }
  })

  it.each<[string, LwwStoreOverrides]>([
    [
      'compares timestamps as strings',
      withTimestampOrder((a, b) => (String(a) > String(b) ? 1 : String(a) < String(b) ? -1 : 0)),
    ],
    [
      'compares ts in milliseconds',
      withTimestampOrder((a, b) => Math.round(a * 1000) - Math.round(b * 1000)),
    ],
    [
      'treats a timestamp of 0 as missing',
      { shouldReplace: (current, incoming) => !current.ts || compareEntries(incoming, current) > 0 },
    ],
    ['breaks ties by value', breaksTiesByValue],
    [
      'rejects entries far ahead of its clock',
      { shouldReplace: (current, { ts }) => ts > current.ts && ts < 1767225660 },
    ],
    ['replies with its clock instead of the timestamp', { reportTimestamp: (_, node) => node.now() / 1000 }],
    ['treats null as missing', { readEntry: (entry) => (entry?.value === null ? undefined : entry) }],
  ])('catch an isolated store that %s', (_, overrides) => {
    expect(gradeStore(overrides, isolatedScenarios)).not.toEqual([])
  })

  it.each<[string, LwwStoreOverrides, string]>([
    ['gossips entries without node IDs', { selectEntries: stripNodeIds }, 'generated'],
    ['gossips only every 6 s', { everyMs: 6000 }, 'partition'],
    ['applies gossip without comparing', { shouldReplaceFromPeer: () => true }, 'slow-clock'],
    ['uses only the wall clock', { nextTimestamp: (now) => now }, 'generated'],
    [
      'uses a counter as the timestamp',
      { nextTimestamp: (_, current) => (current?.ts ?? 0) + 1 },
      'generated',
    ],
  ])('catch a replicated store that %s', (_, overrides, scenario) => {
    // A single generated run is usually too small to expose a given bug.
    const seeds = scenario === 'generated' ? [1, 2, 3, 4, 6, 7, 8, 9] : [1]
    expect(seeds.some((seed) => gradeStore(overrides, [scenario], seed).length > 0)).toBe(true)
  })
})
