import { fail, format, groupBy, type Run, step, subjects, sum, type Violation } from '#checks'
import { binomialBounds, chernoffBound, lgamma } from '#statistics'
import { computeSingleSenderMiss, findSingleSenderFanout, solveInfectForever } from '#theory'
import type { Operation } from '#trace'

/** The probability that one statistical test rejects a correct program. Grading runs two for each of 18 parameter sets. */
const errorRate = 2e-8

/** Identical results fail only if they are less probable than this. */
const identicalResultsRate = 1e-8

/** The tolerance for comparing numbers, because replies may round to six decimal places. */
const tolerance = 1e-6

export const isClose = (a: number, b: number) => Math.abs(a - b) <= tolerance

export type Calculation = { nodes: number; target: number; rounds: number }
export type Simulation = { nodes: number; fanout: number; rounds: number; trials: number }

/** A definition of the miss probability that `calc_fanout` bounds. */
export type Model = {
  name: string
  meaning: string
  computeMiss(params: Calculation, fanout: number): number
  findFanout(params: Calculation): number
  /** Says why `fanout` is enough, and why one less isn't. */
  explain(params: Calculation, fanout: number): [string, string]
}

/** Only the first node sends, and misses a given peer. */
export const independentModel: Model = {
  name: 'independent',
  meaning: 'the one-sender bound',
  computeMiss: computeSingleSenderMiss,
  findFanout: (params) => findSingleSenderFanout(params, params.target),
  explain(params, fanout) {
    const { nodes, rounds, target } = params
    const formula = (k: number) =>
      `(1 − ${k}/${nodes - 1})^${rounds} = ${formatProbability(computeSingleSenderMiss(params, k))}`
    return [
      `Fanout ${fanout} misses a given node with probability ${formula(fanout)}.`,
      `Fanout ${fanout - 1} gives ${formula(fanout - 1)}, more than 1 − ${target} = ${formatProbability(1 - target)}.`,
    ]
  },
}

/** Every informed node sends in every round, and at least one node is missed. */
export const epidemicModel: Model = {
  name: 'epidemic',
  meaning: 'the exact probability that gossip misses any node',
  computeMiss: ({ nodes, rounds }, fanout) => solveGossip({ nodes, fanout, rounds }).at(-1)?.pMiss ?? 0,
  findFanout(params) {
    let fanout = 1
    while (this.computeMiss(params, fanout) > 1 - params.target) fanout++
    return fanout
  },
  explain(params, fanout) {
    const describe = (k: number) =>
      `Fanout ${k} misses at least one node with probability ${formatProbability(this.computeMiss(params, k))}`
    return [`${describe(fanout)}.`, `${describe(fanout - 1)}, which is too high.`]
  },
}

/** The exact statistics after each round, starting with round 0. */
const solveGossip = ({ nodes, fanout, rounds }: Omit<Simulation, 'trials'>) =>
  solveInfectForever({ nodes, fanout, loss: 0, crashed: 0 }, rounds)

/** The reported and correct answers to the `calc_fanout` requests for one model. */
export function findCalculations(run: Run, model: Model) {
  return run.exchanges('calc_fanout').flatMap(({ operation, request, reply }) => {
    if ((request.model ?? independentModel.name) !== model.name) return []
    const params = {
      nodes: request.nodes,
      target: request.target_prob,
      rounds: request.rounds,
    } as Calculation
    const fanout = model.findFanout(params)
    const expected = { fanout, miss: model.computeMiss(params, fanout) }
    const actual = { fanout: reply.min_fanout as number, miss: reply.miss_prob as number }
    return { operation, params, expected, actual }
  })
}

export function* findsMinFanout(run: Run, model: Model) {
  for (const { operation, params, expected, actual } of findCalculations(run, model)) {
    const isFanoutCorrect = actual.fanout === expected.fanout
    if (isFanoutCorrect && isClose(actual.miss, expected.miss)) continue
    const nodeCount = format.count(params.nodes, 'node')
    const roundCount = format.count(params.rounds, 'round')
    const preface =
      operation.request.model === undefined ? '' : `\`model: "${model.name}"\` asks for ${model.meaning}. `
    const question = `${preface}For ${nodeCount}, ${roundCount} and a target of ${params.target}`
    const [enough, tooFew] = model.explain(params, expected.fanout)
    yield failWithNotes(operation, expected.fanout > 1 ? [enough, tooFew] : [enough], {
      reason: isFanoutCorrect ? 'wrong-miss-probability' : 'wrong-fanout',
      message: isFanoutCorrect
        ? `${question}, the fanout is correct, ` +
          `but miss_prob should be ${formatProbability(expected.miss)}, not ${format.value(actual.miss)}.`
        : `${question}, min_fanout should be ${expected.fanout}, not ${format.value(actual.fanout)}.`,
      expected,
      actual,
    })
  }
}

/** `find_fanout` must reach every node with this probability. */
export const allNodesTarget = 0.99

export function* findsFanoutForAllNodes(run: Run) {
  for (const { operation, request, reply } of run.exchanges('find_fanout')) {
    const params = { nodes: request.nodes, rounds: request.rounds, target: allNodesTarget } as Calculation
    const expected = epidemicModel.findFanout(params)
    if (reply.min_fanout === expected) continue
    const describe = (fanout: number) => {
      const pAll = 1 - epidemicModel.computeMiss(params, fanout)
      return `Fanout ${fanout} reaches every node with probability ${formatProbability(pAll)}.`
    }
    const advice = 'For each K, run at least 1,000 trials, and count those that reach every node.'
    const fanouts = expected > 1 ? [expected - 1, expected] : [expected]
    const roundCount = format.count(params.rounds, 'round')
    yield failWithNotes(operation, [...fanouts.map(describe), advice], {
      reason: 'wrong-fanout',
      message:
        `To reach all ${params.nodes} nodes in ${roundCount} with probability ${allNodesTarget}, ` +
        `min_fanout should be ${expected}, not ${format.value(reply.min_fanout)}.`,
      expected,
      actual: reply.min_fanout ?? null,
    })
  }
}

/** A trial is a success if it reaches every node. `contradiction` says why the reply can't be true in any model. */
function findSimulations(run: Run) {
  return run.exchanges('simulate_gossip').map(({ operation, request, reply }) => {
    const params = request as unknown as Simulation
    const rate = Number(reply.delivery_rate)
    const average = reply.avg_rounds_to_all as number | null
    const successes = Math.round(rate * params.trials)
    const contradiction = findContradiction(params, rate, successes, average)
    return { operation, params, rate, successes, average: average ?? 0, contradiction }
  })
}

function findContradiction(
  { trials, rounds }: Simulation,
  rate: number,
  successes: number,
  average: number | null,
) {
  if (rate < 0 || rate > 1)
    return { reason: 'rate-out-of-range', message: 'delivery_rate should be between 0 and 1.' }
  if (!isClose(rate, successes / trials))
    return { reason: 'fractional-trials', message: `delivery_rate × ${trials} trials should be an integer.` }
  if (successes > 0 && average === null) {
    const message = `avg_rounds_to_all is null, but delivery_rate says that ${format.count(successes, 'trial')} reached every node.`
    return { reason: 'missing-mean', message }
  }
  if (successes > 0 && Number(average) > rounds + tolerance) {
    const message = `avg_rounds_to_all can't exceed the limit of ${format.count(rounds, 'round')}.`
    return { reason: 'mean-above-limit', message }
  }
  return undefined
}

export type Pool = ReturnType<typeof poolSimulations>[number]

/** Combines the consistent replies to identical requests, and adds the exact theory for their parameters. */
export function poolSimulations(run: Run) {
  const consistent = findSimulations(run).filter(({ contradiction }) => !contradiction)
  const groups = groupBy(consistent, ({ params: p }) => [p.nodes, p.fanout, p.rounds, p.trials].join())
  return [...groups.values()].map((results) => {
    const { params, operation } = results[0]
    const successes = sum(results.map(({ successes }) => successes))
    const average = sum(results.map(({ average, successes }) => average * successes)) / successes
    const trials = results.length * params.trials
    return { params, operation, results, trials, successes, average, theory: predictTrial(params) }
  })
}

/** The success probability, and the distribution of the number of rounds that a successful trial takes. */
export function predictTrial(params: Simulation) {
  const cdf = solveGossip(params).map(({ pAll }) => pAll)
  const pSuccess = cdf.at(-1) ?? 0
  const pmf = cdf.map((p, round) => (p - (cdf[round - 1] ?? 0)) / pSuccess)
  const min = pmf.findIndex((p) => p > 0)
  const max = pmf.findLastIndex((p) => p > 0)
  return { pSuccess, pmf, min, max, mean: sum(pmf.map((p, round) => p * round)) }
}

export const repeatedSimulations = subjects.all(
  subjects.replies('simulate_gossip'),
  subjects.define('no repeated simulation had a delivery rate between 0 and 1', (run) =>
    poolSimulations(run).some(
      ({ results, successes, trials }) => results.length > 1 && successes > 0 && successes < trials,
    ),
  ),
)

/** Repeating a request must not always give the same delivery rate. */
export function* variesResults(run: Run) {
  for (const pool of poolSimulations(run)) {
    const { params, results, theory } = pool
    const { rate } = results[0]
    // A constant 0 or 1 suggests a wrong model, which the comparison with theory reports.
    if (rate === 0 || rate === 1 || results.some((result) => result.rate !== rate)) continue
    const pAllEqual = computeModeProbability(params.trials, theory.pSuccess) ** (results.length - 1)
    if (pAllEqual > identicalResultsRate) continue
    yield failPool(pool, 'Each request is a new experiment: select peers at random.', {
      reason: 'identical-results',
      message:
        `delivery_rate was ${rate} every time. ` +
        `With independent trials, the odds of that are below ${formatOdds(identicalResultsRate)}.`,
      actual: rate,
    })
  }
}

/** The probability of the likeliest count in a binomial distribution. */
function computeModeProbability(trials: number, p: number): number {
  if (p <= 0 || p >= 1) return 1
  const k = Math.min(trials, Math.floor((trials + 1) * p))
  const logCombinations = lgamma(trials + 1) - lgamma(k + 1) - lgamma(trials - k + 1)
  return Math.exp(logCombinations + k * Math.log(p) + (trials - k) * Math.log1p(-p))
}

/** Tests the number of successful trials (binomial tails) and their mean number of rounds (Chernoff bound). */
export function* matchesTheory(run: Run) {
  for (const { operation, contradiction } of findSimulations(run))
    yield contradiction && failWithNotes(operation, [], contradiction)
  const modelHint =
    'In each round, every informed node contacts `fanout` distinct random peers. A newly informed node starts in the next round.'
  // A wrong model fails the short simulations first.
  const precisionHint =
    'This many trials leave little noise. Run all of them, and pick each peer with the same probability.'
  for (const pool of poolSimulations(run)) {
    const deviation = testDeliveryRate(pool) ?? testMeanRounds(pool)
    const hint = pool.params.trials > 1000 ? precisionHint : modelHint
    yield deviation && failPool(pool, hint, deviation)
  }
}

function testDeliveryRate({ trials, successes, theory: { pSuccess } }: Pool) {
  const { min, max } = binomialBounds(trials, pSuccess, errorRate)
  if (successes >= min && successes <= max) return undefined
  const isCertain = pSuccess === 0 || pSuccess === 1
  const certainOutcome =
    pSuccess === 1 ? 'every trial must succeed' : 'there are too few rounds for any trial to succeed'
  const expectation = isCertain
    ? `With these parameters, ${certainOutcome}.`
    : `The success probability is ${format.portion(pSuccess, 1, 4)}, ` +
      `so the odds of a count outside ${min} to ${max} are below ${formatOdds(errorRate)}.`
  return {
    reason: isCertain ? 'impossible-rate' : 'unlikely-rate',
    message: `delivery_rate says that ${format.number(successes)} of ${format.count(trials, 'trial')} reached every node. ${expectation}`,
    expected: pSuccess,
    actual: successes / trials,
  }
}

function testMeanRounds(pool: Pool) {
  const { params, successes, average, theory } = pool
  const { min, max, mean } = theory
  if (successes === 0 || isPlausibleMean(pool, errorRate)) return undefined
  if (min === max || average < min) {
    const nodeCount = format.count(params.nodes, 'node')
    const qualifier = min === max ? 'exactly' : 'at least'
    const minRounds = format.count(min, 'round')
    const reported = Number(average.toFixed(6))
    const message =
      `Reaching ${nodeCount} with fanout ${params.fanout} takes ${qualifier} ${minRounds}, ` +
      `so the average can't be ${reported}.`
    return { reason: 'impossible-mean', message, expected: { min, max }, actual: average }
  }
  const reportedMean = average.toFixed(3)
  const successfulTrials = format.count(successes, 'successful trial')
  const expectedMean = mean.toFixed(3)
  const odds = formatOdds(errorRate)
  const message =
    `avg_rounds_to_all was ${reportedMean} over ${successfulTrials}, ` +
    `expected about ${expectedMean} (odds below ${odds}). ` +
    'It should average only the trials that reach every node.'
  return { reason: 'unlikely-mean', message, expected: mean, actual: average }
}

export function isPlausibleMean({ average, successes, theory }: Pool, significanceLevel: number): boolean {
  const clamped = Math.min(theory.max, Math.max(theory.min, average))
  if (isClose(average, theory.mean)) return true
  // Doubled because the test is two-sided.
  return isClose(average, clamped) && 2 * chernoffBound(clamped, successes, theory.pmf) >= significanceLevel
}

type Failure = Pick<Violation, 'reason' | 'message' | 'expected' | 'actual'>

function failPool({ operation, results }: Pool, hint: string, failure: Failure) {
  const repeats =
    results.length > 1 ? [`The check combines the replies to ${results.length} identical requests.`] : []
  return failWithNotes(operation, [...repeats, hint], failure)
}

/** Like `failRequest`, but the notes come after the reply. */
function failWithNotes(operation: Operation, notes: string[], failure: Failure) {
  const reply = step.replied(operation)
  const steps = [step.requested(operation), reply, ...notes.map((note) => step.note(reply.at, note))]
  return fail({ ...failure, at: operation.invokedAt, steps })
}

const formatOdds = (probability: number) => `1 in ${format.number(Math.round(1 / probability))}`

const formatProbability = (p: number) =>
  p >= 1e-6 || p === 0 ? String(Number(p.toFixed(9))) : p.toPrecision(4)
