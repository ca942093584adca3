import {
  type Comparison,
  createHalvesFault,
  findRequestedElements,
  lingeringElementsMetric,
  messageSizeMetric,
  missingElementsMetric,
} from '#demos'
import {
  type ClientRequest,
  createRng,
  definePlans,
  elementsObserver,
  nodeIds,
  pickRandom,
  type Rng,
  randInt,
  randomDistinctValues,
} from '#scenarios'
import type { Fault } from '#trace'

const taskDir = 'solutions/4-epidemic-crdts/2-twopset'
const nodes = nodeIds(5)
const middle = Math.floor(nodes.length / 2)
const sides = [nodes.slice(0, middle), nodes.slice(middle)]
const elementCount = 20
const removeCount = 10
const reAddCount = 5
const maxSkewMs = 1000

/** Start times. Each phase lasts one second, followed by one second for the replicas to converge. */
const phases = { add: 100, remove: 2100, addAgain: 4100 }
const phaseMs = 1000
const partition = createHalvesFault(nodes, { from: 2000, to: 4000 })

const plan = definePlans({
  nodes,
  contract: { add: { element: 'value' }, remove: { element: 'value' }, read: {} },
  observe: elementsObserver,
  until: 7100,
})

function buildPhase(
  rng: Rng,
  type: 'add' | 'remove',
  from: number,
  elements: readonly (number | string)[],
  targets: readonly string[] = nodes,
): ClientRequest[] {
  return elements.map((element) => ({
    at: from + randInt(rng, 0, phaseMs),
    node: pickRandom(rng, targets),
    body: { type, element },
  }))
}

function buildPlan(
  seed: number,
  buildRequests: (rng: Rng, values: number[]) => ClientRequest[],
  faults: Fault[] = [],
) {
  const rng = createRng(seed, 'crdt-sets')
  const values = randomDistinctValues(rng, elementCount)
  const skew = Object.fromEntries(nodes.map((node) => [node, randInt(rng, 0, maxSkewMs)]))
  const requests = [
    ...buildPhase(rng, 'add', phases.add, values),
    ...buildRequests(rng, values.slice(0, removeCount)),
  ]
  return plan({ requests, skew, faults })
}

const removeWins = {
  ...missingElementsMetric('conflicts won by the remove', (run) =>
    findRequestedElements(run, 'add', phases.remove),
  ),
  legend: 'Neither outcome of a conflict is an error. The G-Set rejects every remove.',
}

const maxSkewSeconds = maxSkewMs / 1000

const comparison: Comparison = {
  slug: 'crdt-sets',
  title: 'G-Set, 2P-Set, LWW-set, OR-set',
  question:
    'What does it cost a replicated set to support removal, and which wins when an add and a remove are concurrent? ' +
    `${nodes.length} replicas exchange full state five times a second, with up to ${maxSkewSeconds} s of clock skew. ` +
    `Clients add ${elementCount} elements.`,
  contenders: [
    {
      name: 'G-Set',
      program: `${taskDir}/references/g-set.ts`,
      description: 'only grows; a remove is an error',
      chooseWhen: 'nothing is ever removed',
      price: "it can't remove an element",
    },
    {
      name: '2P-Set',
      program: `${taskDir}/solution.ts`,
      description: 'removal is permanent',
      chooseWhen: 'a removed element must never return, as with a revoked key',
      price: 'no re-adds, and a tombstone for each removed element',
    },
    {
      name: 'LWW-set',
      program: `${taskDir}/references/lww-set.ts`,
      description: 'the operation with the latest timestamp wins',
      chooseWhen: 'elements are re-added often, and either side may win a conflict',
      price: 'clocks decide conflicts',
    },
    {
      name: 'OR-set',
      program: `${taskDir}/references/or-set.ts`,
      description: 'a remove cancels only the adds that its replica has observed',
      chooseWhen: 'an add must survive a concurrent remove, as in a shopping cart',
      price: 'ours grows with every add, even of the same element, but one with a version vector does not',
    },
  ],
  trials: [
    {
      name: 'sequential',
      title: `Clients remove ${removeCount} elements, then re-add ${reAddCount} of them. The replicas converge before each phase.`,
      explanation:
        "A 2P-Set's tombstone names the element, so it blocks every later add. " +
        'The LWW-set keeps one timestamp per element. ' +
        "Our OR-set's tags are shorter, but it keeps one for every add, so it grows with each re-add.",
      plan: (seed) =>
        buildPlan(seed, (rng, values) => [
          ...buildPhase(rng, 'remove', phases.remove, values),
          ...buildPhase(rng, 'add', phases.addAgain, values.slice(0, reAddCount)),
        ]),
      metrics: [
        lingeringElementsMetric((run) => {
          const reAdded = new Set(findRequestedElements(run, 'add', phases.addAgain))
          return findRequestedElements(run, 'remove').filter((element) => !reAdded.has(element))
        }),
        missingElementsMetric('re-adds lost', (run) => findRequestedElements(run, 'add', phases.addAgain)),
        messageSizeMetric(phases.addAgain + 2 * phaseMs),
      ],
    },
    {
      name: 'concurrent',
      title: `During a partition, one side removes ${removeCount} elements while the other re-adds them. Then the partition heals.`,
      explanation:
        "The OR-set's removes never saw the other side's new tags, so the adds win. " +
        'In the LWW-set, the higher timestamp wins, so the outcome depends on timing and on clock skew.',
      plan: (seed) =>
        buildPlan(
          seed,
          (rng, values) => [
            ...buildPhase(rng, 'remove', phases.remove, values, sides[0]),
            ...buildPhase(rng, 'add', phases.remove, values, sides[1]),
          ],
          [partition],
        ),
      metrics: [removeWins, messageSizeMetric(phases.addAgain + 2 * phaseMs)],
    },
  ],
}

export default comparison
