import { parseSource, type Syntax } from '../../runtime/program/parse-source.ts'
import { listNodes, tryParsing } from '../../runtime/program/syntax-tree.ts'

/** Returns undefined if the source has a syntax error, or is nested too deeply. */
export function parseProgram(source: string): Syntax | undefined {
  return tryParsing(() => parseSource(source, { sourceType: 'unambiguous' }).program)
}

export function listStatements(block: Syntax): Syntax[] {
  return Array.isArray(block.body) ? block.body : []
}

/** `body` is the block of the file's default export, and `nodeName` is the name of that function's parameter. */
export type Setup = { file: Syntax; body: Syntax; nodeName: string }

/** Returns undefined unless the default export is a function in this file, with a block and a named parameter. */
export function parseSetup(source: string): Setup | undefined {
  const file = parseProgram(source)
  if (file === undefined) return undefined
  const statements = listStatements(file)
  const exported = statements.find(({ type }) => type === 'ExportDefaultDeclaration')?.declaration
  const declared = exported?.name
    ? statements.find((other) => getDeclaredName(other) === exported.name)
    : exported
  const { body, params } = declared?.declarations?.[0]?.init ?? declared ?? {}
  const nodeName = params?.[0]?.name
  if (nodeName === undefined || Array.isArray(body) || body?.type !== 'BlockStatement') return undefined
  return { file, body, nodeName }
}

export function getDeclaredName(statement: Syntax): string | undefined {
  const declaration = statement.declaration ?? statement
  return (declaration.declarations?.[0] ?? declaration).id?.name
}

/** The message type, if the statement is a call like `node.on('read', …)`. */
export function getHandledType({ expression }: Syntax): string | undefined {
  return expression && isRegistration(expression) ? getTypeArgument(expression) : undefined
}

/** The message type of every call to `on`, at any depth. A type that's computed at run time is undefined. */
export function listHandledTypes(root: Syntax): (string | undefined)[] {
  return listNodes(root, isPropertyName).filter(isRegistration).map(getTypeArgument)
}

/** The identifiers that name a variable, a function or a type, in source order. */
export function listIdentifiers(root: Syntax): Syntax[] {
  return listNodes(root, isPropertyName)
    .filter(({ type }) => type === 'Identifier')
    .sort((a, b) => a.start - b.start)
}

function isRegistration({ callee }: Syntax): boolean {
  return (callee?.property ?? callee)?.name === 'on'
}

function getTypeArgument(call: Syntax): string | undefined {
  const type = call.arguments?.[0]?.value
  return typeof type === 'string' ? type : undefined
}

function isPropertyName(field: string, parent: Syntax): boolean {
  return (field === 'key' || field === 'property') && !parent.computed
}
