import type { Step } from '../../../lib/check/requests/conversation.ts'
import type { Scenario } from '../../../lib/grade/grader.ts'
import type { Value } from '../../../lib/protocol/message.ts'
import {
  awkwardValues as awkward,
  broadcastContract,
  broadcastPlan,
  keepsValues,
  type Request,
  shows,
} from '../../../lib/scenario/broadcast.ts'
import { distinctValues, pick } from '../../../lib/scenario/dice.ts'
import { complete, grid, line, ring } from '../../../lib/scenario/topologies.ts'
import { oneNode } from '../../usual-scenarios.ts'
import { anyScheduleOf, floodSchedules } from '../../usual-schedules.ts'

export const script: Step[] = [
  ...keepsValues(1),
  // Reading twice changes nothing either.
  shows(awkward),
]

/** The largest flood here takes 1,200 messages with all its echoes; a storm is cut off well above it. */
const caps = { messages: 20_000 }

export const scenarios: Scenario[] = [
  oneNode(script, broadcastContract, { caps }),
  {
    name: 'line-of-5',
    title: 'Five nodes in a line; values from an end and from the middle, among them 1 and "1".',
    seeds: 2,
    plan(random) {
      const [value = 0] = distinctValues(random, 1)
      const node = pick(random, ['n2', 'n3', 'n4'])
      return broadcastPlan(
        line(5),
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
      const [first = 0, second = 0] = distinctValues(random, 2)
      const nodes = Object.keys(ring(6))
      return broadcastPlan(
        ring(6),
        [
          { at: 100, node: pick(random, nodes), message: first },
          { at: 115, node: pick(random, nodes), message: second },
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
      const [far = 0, near = 0] = distinctValues(random, 2)
      return broadcastPlan(
        ring(6),
        [
          { at: 100, node: 'n1', message: far },
          { at: 100, node: 'n4', message: far },
          { at: 300, node: 'n2', message: near },
          { at: 300, node: 'n3', message: near },
        ],
        { caps },
      )
    },
    sometimes: [
      {
        name: 'one value enters at two nodes before either hears of it from the other',
        happened: ({ trace }) =>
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
      const nodes = Object.keys(ring(6))
      const [again = 0, ...others] = distinctValues(random, 25)
      const at = (ms: number, message: Value): Request => ({ at: ms, node: pick(random, nodes), message })
      return broadcastPlan(
        ring(6),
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
      const topology = grid(5)
      const nodes = Object.keys(topology)
      const requests = distinctValues(random, 20).flatMap((message, index): Request[] => [
        { at: 100 + 30 * index, node: pick(random, nodes), message },
        { at: 115 + 30 * index, node: pick(random, nodes) },
      ])
      return broadcastPlan(topology, requests, { caps })
    },
    sometimes: [
      {
        name: 'several values are on their way at once',
        happened: ({ facts }) => [...facts.knowledge.values()].length > 1,
      },
    ],
  },
  {
    name: 'complete-25',
    title: 'Twenty-five nodes, everybody a neighbour of everybody.',
    seeds: 2,
    plan(random) {
      const topology = complete(25)
      const [first = 0, second = 0] = distinctValues(random, 2)
      return broadcastPlan(
        topology,
        [
          { at: 100, node: pick(random, Object.keys(topology)), message: first },
          { at: 200, node: pick(random, Object.keys(topology)), message: second },
        ],
        { caps },
      )
    },
  },
  anyScheduleOf(floodSchedules),
]
