import type { Grader, ReplySchemas } from '#checks'
import { repliesCheck } from '../../shared-checks.ts'
import { checkOwnId } from './checks/names-itself.ts'
import { alwaysFirstNode } from './mistakes/always-first-node.ts'
import { contract, scenarios } from './scenarios.ts'

const replySchemas: ReplySchemas = { hello: { type: 'hello_ok', fields: { node: 'string' } } }
const allScenarios = scenarios.map(({ name }) => name)

const grader: Grader = {
  contract,
  replySchemas,
  featuredScenario: 'two-nodes',
  writeType: 'hello',
  scenarios,
  checks: [
    repliesCheck(allScenarios, replySchemas),
    {
      id: 'names-itself',
      name: 'Replies with its own node ID',
      scenarios: allScenarios,
      evaluate: checkOwnId,
    },
  ],
  mistakes: [alwaysFirstNode],
}

export default grader
