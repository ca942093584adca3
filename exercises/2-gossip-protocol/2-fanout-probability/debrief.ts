import { type DebriefSpec, format } from '#checks'
import { computeSingleSenderMiss } from '#theory'
import { independentModel, poolSimulations, solveGossip } from './checks.ts'
import { planScript, simulate } from './scenarios.ts'

const [nodes, rounds, target] = [25, 5, 0.99]

/** The grader asks this question too, so every passing program gave this answer. */
const bound = independentModel.findFanout({ nodes, rounds, target })

const tryFanout = (fanout: number, repeats: number) =>
  simulate({ nodes, fanout, rounds, trials: 100 }, repeats)

/** K = 3 only just meets the target, so it takes many more trials to tell. */
const requests = [tryFanout(2, 2), tryFanout(3, 25), tryFanout(4, 1), tryFanout(bound, 1)].flat()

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
          { heading: 'one sender reaches a peer', unit: 'fraction' },
          { heading: 'your gossip reaches all', unit: 'fraction' },
          { heading: 'theory', unit: 'fraction' },
          { heading: 'trials' },
        ],
        rows: pools.map(({ params, successes, trials, theory }) => [
          params.fanout,
          1 - computeSingleSenderMiss(params, params.fanout),
          successes / trials,
          theory.pSuccess,
          trials,
        ]),
      },
      limitation: `repeating for ${rounds} rounds beats forwarding once (2.1), but it still stops. A node that is down until then never gets the value, however large K is.`,
    }
  },
}

function describeSimulatedFanout(fanout: number): string {
  const senders = solveGossip({ nodes, fanout, rounds: rounds - 1 }).map(({ missed }) =>
    Math.round(nodes - missed),
  )
  return `Your simulation says that K = ${fanout} is enough. The bound answers a different question: reaching one given peer, not all ${nodes} nodes. It also ignores forwarding, which multiplies the senders each round (about ${senders.join(', ')}).`
}
