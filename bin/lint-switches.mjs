#!/usr/bin/env node
// @ts-check
// Fails if a `switch` has no `default` and omits a case. Usage: node bin/lint-switches.mjs [tsconfig.json]
//
// tsc notices that only where a function must return a value. Biome's useExhaustiveSwitchCases infers types by itself,
// so it misses some of our unions and rejects some complete switches. This asks the compiler instead.
import path from 'node:path'
import { isCaseClause, isSwitchStatement } from 'typescript/ast/is'
import { API } from 'typescript/sync'

/** @import { Node, SwitchStatement } from 'typescript/ast' */
/** @import { Checker } from 'typescript/sync' */

function findSwitches(/** @type {Node} */ node, /** @type {SwitchStatement[]} */ found = []) {
  if (isSwitchStatement(node)) found.push(node)
  node.forEachChild((child) => void findSwitches(child, found))
  return found
}

function listMissingCases(/** @type {Checker} */ checker, /** @type {SwitchStatement} */ statement) {
  const listMembers = (/** @type {{ expression: Node }} */ { expression }) => {
    const declared = checker.getTypeAtLocation(expression)
    if (declared === undefined) throw new Error(`The compiler has no type for ${expression.getText()}.`)
    const type = checker.getBaseConstraintOfType(declared) ?? declared
    return (type.isUnionType() ? type.getTypes() : [type]).map((member) => checker.typeToString(member))
  }
  const { clauses } = statement.caseBlock
  if (!clauses.every(isCaseClause)) return []
  const handled = clauses.flatMap(listMembers)
  return listMembers(statement).filter((member) => !handled.includes(member))
}

const config = path.resolve(process.argv[2] ?? 'tsconfig.json')
const api = new API({ cwd: path.dirname(config) })
try {
  const project = api.createSnapshot({ openProjects: [config] }).getConfiguredProject(config)
  if (project === undefined) throw new Error(`Couldn't load ${config}.`)
  for (const file of project.parsedCommandLine.fileNames) {
    const source = project.program.getSourceFile(file)
    if (!source?.text.includes('switch')) continue
    for (const statement of findSwitches(source)) {
      const missing = listMissingCases(project.checker, statement)
      if (missing.length === 0) continue
      const { line } = source.getLineAndCharacterOfPosition(statement.getStart())
      console.error(
        `${path.relative('.', file)}:${line + 1}: this switch needs a case for ${missing.join(', ')}.`,
      )
      process.exitCode = 1
    }
  }
} finally {
  api.close()
}
