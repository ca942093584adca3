import type { Scenario, ScriptStep } from '#checks'
import {
  edgeCaseValues as awkward,
  type BroadcastWorkloadRequest,
  broadcastContract,
  buildBroadcastPlan,
  buildStorageScript,
  fullMeshTopology,
  gridTopology,
  lineTopology,
  pickRandom,
  randomDistinctValues,
  readStep,
  ringTopology,
} from '#scenarios'
import type { Value } from '#trace'
import { singleNodeScenario } from '../../shared-scenarios.ts'
import { floodSchedules, searchScenario } from '../../shared-schedules.ts'

export const script: ScriptStep[] = [
  ...buildStorageScript(1),
  // Reading twice changes nothing either.
  readStep(awkward),
]

/** The largest flood here takes 1,200 messages with all its echoes; a storm is cut off well above it. */
const caps = { messages: 20_000 }

export const scenarios: Scenario[] = [
  singleNodeScenario(script, broadcastContract, { caps }),
  {
    name: 'line-of-5',
    title: 'Five nodes in a line; values from an end and from the middle, among them 1 and "1".',
    seeds: 2,
    plan(random) {
      const [value = 0] = randomDistinctValues(random, 1)
      const node = pickRandom(random, ['n2', 'n3', 'n4'])
      return buildBroadcastPlan(
        lineTopology(5),
        [
          { at: 100, node: 'n1', message: value },
          { at: 300, node, message: 1 },
          { at: 500, node, message: '1' },
        ],
        { caps },
      )
    },
  },
  {
    name: 'ring-of-6',
    title: 'Six nodes in a ring: a value can come round again.',
    seeds: 2,
    plan(random) {
      const [first = 0, second = 0] = randomDistinctValues(random, 2)
      const nodes = Object.keys(ringTopology(6))
      return buildBroadcastPlan(
        ringTopology(6),
        [
          { at: 100, node: pickRandom(random, nodes), message: first },
          { at: 115, node: pickRandom(random, nodes), message: second },
        ],
        { caps },
      )
    },
  },
  {
    name: 'same-value-twice',
    title: 'Six nodes in a ring; two clients broadcast the same value at two nodes at once.',
    seeds: 2,
    plan(random) {
      const [far = 0, near = 0] = randomDistinctValues(random, 2)
      return buildBroadcastPlan(
        ringTopology(6),
        [
          { at: 100, node: 'n1', message: far },
          { at: 100, node: 'n4', message: far },
          { at: 300, node: 'n2', message: near },
          { at: 300, node: 'n3', message: near },
        ],
        { caps },
      )
    },
    coverageGoals: [
      {
        name: 'one value enters at two nodes before either hears of it from the other',
        isMet: ({ trace }) =>
          trace.events.filter((event) => event.kind === 'learn' && (event.at === 100 || event.at === 300))
            .length >= 4,
      },
    ],
  },
  {
    name: 'said-again',
    title:
      'Six nodes in a ring; one value is broadcast four times within a minute, and many others in between.',
    seeds: 2,
    plan(random) {
      const nodes = Object.keys(ringTopology(6))
      const [again = 0, ...others] = randomDistinctValues(random, 25)
      const at = (ms: number, message: Value): BroadcastWorkloadRequest => ({
        at: ms,
        node: pickRandom(random, nodes),
        message,
      })
      return buildBroadcastPlan(
        ringTopology(6),
        [
          // Whoever forgets after a while, or when much has come since, floods it once more.
          ...[100, 1000, 10_000].map((ms) => at(ms, again)),
          ...others.map((message, index) => at(11_000 + 50 * index, message)),
          at(60_000, again),
        ],
        { caps },
      )
    },
  },
  {
    name: 'grid-5x5',
    title: 'Twenty-five nodes in a square grid; twenty values from random nodes, and as many reads.',
    seeds: 4,
    plan(random) {
      const topology = gridTopology(5)
      const nodes = Object.keys(topology)
      const requests = randomDistinctValues(random, 20).flatMap(
        (message, index): BroadcastWorkloadRequest[] => [
          { at: 100 + 30 * index, node: pickRandom(random, nodes), message },
          { at: 115 + 30 * index, node: pickRandom(random, nodes) },
        ],
      )
      return buildBroadcastPlan(topology, requests, { caps })
    },
    coverageGoals: [
      {
        name: 'several values are on their way at once',
        isMet: ({ index }) => [...index.replicaState.values()].length > 1,
      },
    ],
  },
  {
    name: 'complete-25',
    title: 'Twenty-five nodes, everybody a neighbour of everybody.',
    seeds: 2,
    plan(random) {
      const topology = fullMeshTopology(25)
      const [first = 0, second = 0] = randomDistinctValues(random, 2)
      return buildBroadcastPlan(
        topology,
        [
          { at: 100, node: pickRandom(random, Object.keys(topology)), message: first },
          { at: 200, node: pickRandom(random, Object.keys(topology)), message: second },
        ],
        { caps },
      )
    },
  },
  searchScenario(floodSchedules),
]
