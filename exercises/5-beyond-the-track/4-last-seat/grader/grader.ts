import { check, checkScript, defineGrader, star, subjects } from '#checks'
import { findUnreadableStore } from '#stores'
import { protocolCheck, readValidator, repliesAsDocumented } from '../../../shared/checks.ts'
import { neverOversells, sellsOut, sellsOwnShares, sellsPooledShares, servesLoneBuyers } from './checks.ts'
import { debrief } from './debrief.ts'
import { mistakes } from './mistakes.ts'
import { contract, limitRuns, problem, replySchemas, scenarios, script } from './scenarios.ts'

/** A bounded counter. Each node sells seats from its own balance, and nodes transfer seats over a faulty network. */
export default defineGrader({
  contract,
  replySchemas,
  scenarios,
  limitRuns,
  featuredScenario: 'partition-hot-nodes',
  checks: [
    // The burst checks only for overselling, so slow replies are allowed there.
    repliesAsDocumented(replySchemas, { except: ['reordered-burst'] }),
    protocolCheck(
      "`left` returns the node's balance at once, from memory, without changing any state.",
      readValidator(findUnreadableStore),
      { except: ['reordered-burst'] },
    ),
    protocolCheck(
      'A single node replies to `open`, `buy` and `left` as documented.',
      (run) => checkScript(run, script),
      { only: ['script'], modes: ['no-shrink'] },
    ),
    check('no-overselling', 'Never oversells, and no balance goes below zero', neverOversells, {
      judges: subjects.replies('buy'),
      except: ['script'],
      modes: ['partial-runs'],
    }),
    check(
      'no-false-rejections',
      'Without faults, a lone buyer gets a seat if any node has one left',
      servesLoneBuyers,
      {
        judges: subjects.replies('buy'),
        only: ['hot-node', 'three-seats', 'generated-lone-buyers', 'overtaken-requests'],
      },
    ),
    check('partition-sales', 'Each node can sell its share during a partition', sellsOwnShares, {
      judges: subjects.replies('buy'),
      only: ['partition', 'partition-hot-nodes'],
    }),
    check('sold-out', 'Sells every seat if buyers keep coming after the network heals', sellsOut, {
      judges: subjects.replies('buy'),
      except: ['script', 'reordered-burst'],
      // Shrinking would leave fewer buyers than seats.
      modes: ['no-shrink'],
    }),
    star(
      'pooled-sales',
      'During a 10 s partition, one node can sell all the seats on its side',
      sellsPooledShares,
      { judges: subjects.replies('buy'), only: ['partition-hot-nodes'], modes: ['no-shrink'] },
    ),
  ],
  mistakes,
  problem,
  debrief,
  playground: { mainRequest: 'buy' },
  expectedStubFailure: 'no-overselling',
})
