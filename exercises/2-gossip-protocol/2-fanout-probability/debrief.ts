import { type DebriefSpec, format } from '#checks'
import { computeSingleSenderMiss } from '#theory'
import { independentModel, poolSimulations, solveGossip } from './checks.ts'
import { planScript, simulate } from './scenarios.ts'

const [nodes, rounds, target] = [25, 5, 0.99]

/** The grader asks this question too, so every passing program gave this answer. */
const bound = independentModel.findFanout({ nodes, rounds, target })

/** Fanout 3 only just meets the target, so it takes this many trials to tell. */
const [batches, batchSize] = [20, 100]

const requests = [2, 3, 4, bound].flatMap((fanout) =>
  simulate({ nodes, fanout, rounds, trials: batchSize }, batches),
)

export const debrief: DebriefSpec = {
  async measure({ run }) {
    const pools = poolSimulations(await run(() => planScript(requests)))
    const enough = pools.find(({ successes, trials }) => successes / trials >= target)?.params.fanout
    const answer =
      enough === undefined ? 'Your simulation never met the target.' : describeSimulatedFanout(enough)
    return {
      summary: `For ${nodes} nodes, ${rounds} rounds and a ${format.percent(target)} target, the one-sender bound says K = ${bound}. ${answer}`,
      table: {
        columns: [
          { heading: 'K' },
          { heading: 'one sender reaches a peer' },
          { heading: 'your gossip reaches all' },
          { heading: 'theory' },
          { heading: 'trials' },
        ],
        rows: pools.map(({ params, successes, trials, theory }) => [
          params.fanout,
          formatRate(1 - computeSingleSenderMiss(params, params.fanout)),
          formatRate(successes / trials),
          formatRate(theory.pSuccess),
          trials,
        ]),
      },
      limitation: `this gossip stops after ${rounds} rounds. A node that is down until then never gets the value, however large K is.`,
    }
  },
}

/** Whole percentages would hide whether a rate meets the target. */
const formatRate = (rate: number) => format.fixedPercent(rate, 2)

function describeSimulatedFanout(fanout: number): string {
  const senders = solveGossip({ nodes, fanout, rounds: rounds - 1 }).map(({ missed }) =>
    Math.round(nodes - missed),
  )
  return `Your simulation says that K = ${fanout} is enough. The bound answers a different question: reaching one given peer, not all ${nodes} nodes. It also ignores forwarding, which adds senders each round (with K = ${fanout}, in theory about ${senders.join(', ')}).`
}
