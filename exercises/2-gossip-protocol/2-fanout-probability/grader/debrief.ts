import { type DebriefSpec, format } from '#checks'
import { computeSingleSenderMiss } from '#theory'
import { formatRate, formatSampledRate } from '../../../shared/sampled-rates.ts'
import { independentModel, poolSimulations } from './checks.ts'
import { planScript, simulate } from './scenarios.ts'

const nodes = 25
const rounds = 5
const target = 0.99

/** The grader asks this question too, so every passing program gave this answer. */
const bound = independentModel.findFanout({ nodes, rounds, target })

// Fanout 3 only just meets the target, so fewer trials would often fall short by chance.
const batches = 20
const batchSize = 100

const requests = [2, 3, 4, bound].flatMap((fanout) =>
  simulate({ nodes, fanout, rounds, trials: batchSize }, batches),
)

export const debrief: DebriefSpec = {
  async measure({ run }) {
    const pools = poolSimulations(await run(() => planScript(requests)))
    const enough = pools.find(({ successes, trials }) => successes / trials >= target)?.params.fanout
    const goal = `the ${format.percent(target)} target`
    const answer = enough === undefined ? `never met ${goal}` : `met ${goal} with K = ${enough}`
    const trialCount = format.count(batches * batchSize, 'trial')
    return {
      summary:
        `Your simulation ${answer}, where the one-sender bound calls for K = ${bound}. ` +
        'P(one) is the probability that the first node alone reaches a given peer, which is what the bound uses. ' +
        'P(all) is the probability that gossip reaches every node.',
      table: {
        columns: ['K', 'one-sender P(one)', 'your P(all)', 'exact P(all)'].map((heading) => ({ heading })),
        rows: pools.map(({ params, successes, trials, theory }) => [
          params.fanout,
          formatRate(1 - computeSingleSenderMiss(params, params.fanout)),
          formatSampledRate(successes, trials),
          // No row is certain to succeed, but a probability within 1e-16 of 1 is stored as 1.
          formatRate(Math.min(theory.pSuccess, 1 - Number.EPSILON)),
        ]),
      },
      method:
        `${nodes} nodes, ${rounds} rounds, no faults. ${trialCount}. ` +
        'A range in parentheses (a 95% confidence interval) includes the true rate about 19 times out of 20.',
      limitation: `this gossip stops after ${rounds} rounds, so a node that it has missed by then never gets the value.`,
    }
  },
}
