import { check, defineGrader, subjects } from '#checks'
import { convergeWithinMs } from '#scenarios'
import {
  prerequisite,
  protocolCheck,
  readValidator,
  repliesAsDocumented,
  withoutConsequences,
} from '../../../shared/checks.ts'
import { storesOnlyWrittenValues } from '../../../shared/stores.ts'
import { challenges } from './challenges.ts'
import {
  converges,
  findLosingWrite,
  findWrongEntry,
  findWrongKeyStatus,
  hasNumericTimestamps,
  matchesModel,
  neverRegresses,
  readsMatchStore,
  timestampsFollowClock,
  writesWin,
} from './checks.ts'
import { debrief } from './debrief.ts'
import { example, problem } from './example.ts'
import { mistakes } from './mistakes.ts'
import { contract, limitRuns, replySchemas, scenarios, shiftTimestamps } from './scenarios.ts'

/** These scenarios isolate their nodes, so every reply can be compared with a reference model. */
const isolated = ['script', 'clock-jump', 'merge-orders']

const keepsWinner = 'Keeps the entry with the highest timestamp, and breaks ties by node ID'
const beatsSeenEntries = 'A write beats every entry that its node has seen for the key'

/** A last-writer-wins store, under network faults and skewed clocks. An entry is a value, its `ts` and its writer. */
export default defineGrader({
  contract,
  replySchemas,
  writeType: 'write',
  replicas: { kind: 'register-store', conflicts: 'last-writer-wins' },
  scenarios,
  limitRuns,
  featuredScenario: 'partition',
  checks: [
    repliesAsDocumented(replySchemas),
    protocolCheck('The ts in a reply is a number.', prerequisite(hasNumericTimestamps)),
    protocolCheck(
      'A read returns the stored value and its original ts, without changing any state.',
      readValidator(readsMatchStore),
    ),
    protocolCheck(
      'A read returns error 20 exactly when the node has no entry for the key.',
      matchesModel(findWrongKeyStatus),
      { only: isolated },
    ),
    protocolCheck(
      'Store only values that a client wrote and that reached the node in messages.',
      storesOnlyWrittenValues,
      { except: isolated },
    ),
    check(
      'clock',
      'A node takes timestamps from its clock, unless it has seen a later one',
      timestampsFollowClock,
      {
        judges: subjects.replies('write'),
        modes: ['partial-runs'],
      },
    ),
    check('order', keepsWinner, matchesModel(findWrongEntry), {
      judges: subjects.storedValues,
      only: isolated,
    }),
    check('order', keepsWinner, neverRegresses, {
      judges: subjects.storedValues,
      except: isolated,
      modes: ['partial-runs'],
    }),
    check('writes-win', beatsSeenEntries, withoutConsequences(writesWin), {
      judges: subjects.replies('write'),
      except: ['script', 'merge-orders'],
    }),
    check('writes-win', beatsSeenEntries, matchesModel(findLosingWrite), {
      judges: subjects.replies('write'),
      only: ['script'],
    }),
    check('convergence', "Converges within 5 s of a key's last update or of healing", converges, {
      judges: subjects.writesToSpread('write', 'kv_merge'),
      except: isolated,
      deadlineMs: convergeWithinMs,
    }),
  ],
  mistakes,
  problem,
  example,
  debrief,
  challenges,
  shiftTimestamps,
  playground: {
    defaults: {
      kv_merge: ({ key, freshValue, clockMs, node }) => ({
        entries: { [key]: { value: freshValue, ts: clockMs / 1000, node } },
      }),
    },
  },
})
