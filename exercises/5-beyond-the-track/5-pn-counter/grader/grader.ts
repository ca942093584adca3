import { check, checkAvailability, defineGrader, type Run, subjects } from '#checks'
import { findUnreadableStore } from '#stores'
import { prerequisite, protocolCheck, repliesAsDocumented } from '../../../shared/checks.ts'
import { challenges } from './challenges.ts'
import {
  catchesUpCheaply,
  catchUps,
  convergesToTotal,
  convergeWithinMs,
  neverGoesDown,
  readsAreIntegers,
  readsSumOfAdds,
  replyWithinMs,
} from './checks.ts'
import { debrief } from './debrief.ts'
import { example, problem } from './example.ts'
import { mistakes } from './mistakes.ts'
import { contract, limitRuns, replySchemas, scenarios } from './scenarios.ts'

const repliesInTime = (run: Run) => checkAvailability(run, replySchemas, replyWithinMs)

/** A counter that accepts positive and negative deltas, under loss, duplication, reordering and partitions. */
export default defineGrader({
  contract,
  replySchemas,
  writeType: 'add',
  replicas: { kind: 'counter' },
  scenarios,
  limitRuns,
  featuredScenario: 'partition',
  checks: [
    check('available', 'Replies within 1 s, even during a partition', repliesInTime, {
      judges: subjects.requestsInPartition,
      modes: ['partial-runs'],
    }),
    repliesAsDocumented(replySchemas),
    protocolCheck('Reads come from memory and change nothing.', prerequisite(findUnreadableStore)),
    protocolCheck('The value is an integer.', prerequisite(readsAreIntegers)),
    check('valid-reads', 'Every read is the sum of some of the adds so far', readsSumOfAdds, {
      judges: subjects.all(subjects.replies('add'), subjects.storedValues),
      // So many large deltas have too many possible sums.
      except: ['many-adds'],
      modes: ['partial-runs'],
    }),
    check(
      'convergence',
      'Converges to the total within 5 s of the last add or of healing',
      convergesToTotal,
      {
        judges: subjects.all(subjects.writesToSpread('add'), subjects.storedValues),
        // A single message can use up the deadline in these runs.
        except: ['slow-network', 'late-messages'],
        deadlineMs: convergeWithinMs,
      },
    ),
    check('monotonic-reads', "A node's reads never go down while there are only increments", neverGoesDown, {
      judges: subjects.all(subjects.replies('add'), subjects.storedValues),
      modes: ['partial-runs'],
    }),
    check(
      'bounded-state',
      'A node that missed 1,000 adds needs under 3 kB of messages to catch up',
      catchesUpCheaply,
      {
        judges: catchUps,
        only: ['many-adds'],
        modes: ['traffic', 'no-shrink'],
        picture: 'bytes',
      },
    ),
  ],
  mistakes,
  original: {
    name: "Fly.io's exercise 4",
    test: { workload: 'g-counter', nodeCount: 3, timeLimit: 20, rate: 100, nemesis: 'partition' },
  },
  problem,
  example,
  debrief,
  challenges,
})
