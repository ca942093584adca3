import type { Syntax } from '../../runtime/program/parse-source.ts'
import { applyEdits, type Edit } from '../../runtime/program/syntax-tree.ts'
import {
  getDeclaredName,
  getHandledType,
  listIdentifiers,
  listStatements,
  parseSetup,
  type Setup,
} from './syntax.ts'

/** The stub's handlers to copy, by message type. */
export type HandlerChanges = {
  added: string[]
  /** The learner's handlers for these requests are commented out. */
  replaced: string[]
  /**
   * The stub's other handlers are for messages between nodes. The learner may have those under another name, so they're
   * copied only as comments.
   */
  isSuggested(type: string): boolean
}

/** Adds a stub's handlers and helpers to a program. Returns undefined if the program has no safe place for them. */
export function mergeStub(program: string, stubSource: string, changes: HandlerChanges): string | undefined {
  const own = parseSetup(program)
  const stub = parseSetup(stubSource)
  if (own === undefined || stub === undefined) return undefined
  const outdated = findHandlers(own, (type) => changes.replaced.includes(type))
  if (outdated.length !== changes.replaced.length) return undefined

  const ownNames = collectNames([own.file])
  const handlers = findHandlers(
    stub,
    (type) => changes.added.includes(type) || changes.replaced.includes(type),
  )
  const usedNames = collectNames(handlers)
  const statements = listStatements(stub.body)
  const variables = statements.filter((statement) => usedNames.has(getDeclaredName(statement)))
  const isNew = (statement: Syntax) => !ownNames.has(getDeclaredName(statement))
  const helpers = statements.filter(({ type }) => type === 'FunctionDeclaration').filter(isNew)
  const exported = listStatements(stub.file)
    .filter(({ type }) => type === 'ExportNamedDeclaration')
    .filter(isNew)

  const names = chooseNames(variables, ownNames).set(stub.nodeName, own.nodeName)
  const copy = (statement: Syntax) => copyStatement(stubSource, statement, names)
  const suggestions = findHandlers(stub, changes.isSuggested).map(
    (handler) =>
      `  // Uncomment this handler, or rename yours if it does the same job.\n${copy(handler).replace(/^ {2}(?!\/\/)/gm, '  // ')}`,
  )
  const merged = applyEdits(program, [
    // The learner's code may end in an endless loop, so only functions, which are hoisted, can come after it.
    insertMarked(own.body.start + 1, '  ', [...variables.map(copy), ...handlers.map(copy), ...suggestions]),
    ...outdated.map((handler) => disableHandler(program, handler)),
    insertMarked(own.body.end - 1, '  ', helpers.map(copy)),
    insertMarked(program.length, '', exported.map(copy)),
  ])

  // Stubs have no semicolons, so a statement of the learner's that starts with a bracket could continue one of ours.
  const expectedCount =
    listStatements(own.body).length - outdated.length + variables.length + handlers.length + helpers.length
  const result = parseSetup(merged)
  return result && listStatements(result.body).length === expectedCount ? merged : undefined
}

function findHandlers({ body }: Setup, isWanted: (type: string) => boolean): Syntax[] {
  return listStatements(body).filter((statement) => {
    const type = getHandledType(statement)
    return type !== undefined && isWanted(type)
  })
}

function collectNames(roots: Syntax[]): Set<string | undefined> {
  return new Set(roots.flatMap(listIdentifiers).map(({ name }) => name))
}

/** The learner may use one of the stub's names for something else. The stub's name then gets a number. */
function chooseNames(variables: Syntax[], ownNames: Set<string | undefined>): Map<string, string> {
  const names = new Map<string, string>()
  for (const name of variables.flatMap((variable) => getDeclaredName(variable) ?? [])) {
    let unused = name
    for (let number = 2; ownNames.has(unused); number++) unused = `${name}${number}`
    names.set(name, unused)
  }
  return names
}

/** Returns the statement with its comments and indentation. */
function copyStatement(source: string, statement: Syntax, names: Map<string, string>): string {
  const renames = listIdentifiers(statement).map(({ start, name = '' }) => ({
    start,
    end: start + name.length,
    text: names.get(name) ?? name,
  }))
  const first = statement.leadingComments?.[0] ?? statement
  const lineStart = source.lastIndexOf('\n', first.start) + 1
  return applyEdits(source.slice(0, statement.end), renames).slice(lineStart)
}

function insertMarked(position: number, indent: string, parts: string[]): Edit {
  const text = `\n${indent}// --- Added from this task's stub ---\n${parts.join('\n\n')}\n${indent}// --- End of the added code ---\n`
  return { start: position, text: parts.length === 0 ? '' : text }
}

function disableHandler(program: string, { start, end }: Syntax): Edit {
  const note =
    "// This request has different fields now, so the stub's handler above replaces yours.\n  // If your nodes send it to each other, update those messages too."
  return { start, end, text: `${note}\n${program.slice(start, end).replace(/^ {0,2}(?=.)/gm, '  // ')}\n` }
}
