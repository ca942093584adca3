import type { Grader } from '#checks'
import { repliesCheck } from '../../shared-checks.ts'
import { namesItself } from './checks/names-itself.ts'
import { alwaysFirstNode } from './mistakes/always-first-node.ts'
import { contract, scenarios } from './scenarios.ts'

const everywhere = scenarios.map(({ name }) => name)

const grader: Grader = {
  contract,
  featuredScenario: 'two-nodes',
  writeType: 'hello',
  scenarios,
  checks: [
    repliesCheck(everywhere, { hello: { type: 'hello_ok', fields: ['node'] } }),
    {
      id: 'names-itself',
      name: 'A node answers with its own name',
      scenarios: everywhere,
      evaluate: namesItself,
    },
  ],
  // In the order in which they are tried.
  mistakes: [alwaysFirstNode],
}

export default grader
