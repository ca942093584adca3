import { minBy } from 'es-toolkit/array'
import type { SourceOutline, SyntaxToken } from '../program/code-recording.ts'
import { parseSource, type Syntax } from '../program/parse-source.ts'
import { isLogicalAssignment, listNodes, tryParsing } from '../program/syntax-tree.ts'

type BabelToken = Pick<Syntax, 'loc' | 'start'> & { type: string | { label: string; keyword?: string } }

/** Finds the tokens, statements and functions of a TypeScript or JavaScript file. Returns undefined if it doesn't parse. */
export function outlineSource(text: string): SourceOutline | undefined {
  const file = tryParsing(() =>
    parseSource(text, { tokens: true, errorRecovery: true, attachComment: false }),
  )
  return file && buildOutline(text, listNodes(file.program), file.tokens)
}

function buildOutline(text: string, nodes: Syntax[], babelTokens: BabelToken[]): SourceOutline {
  const identifiers = new Set(nodes.filter(isIdentifier).map(({ start }) => start))
  const tokens: SourceOutline['tokens'] = {}
  for (const token of babelTokens) {
    const kind = classifyToken(token, identifiers)
    if (kind === undefined) continue
    const { start, end } = token.loc
    for (let line = start.line; line <= end.line; line++) {
      const from = line === start.line ? start.column : 0
      const to = line === end.line ? end.column : Infinity
      tokens[line] ??= []
      tokens[line]?.push({ kind, from, to })
    }
  }
  const functions = nodes
    .filter((node) => node.params && node.body)
    .map(({ loc }) => ({ first: loc.start.line, last: loc.end.line }))
  const declared = nodes.flatMap(({ id, params = [], param, body }) => {
    // Type parameters and the parameters of a function type have no body, and declare no variable.
    const parts = [id, ...(body ? params : []), param]
    const names = parts.flatMap((part) => (part ? listNodes(part) : [])).filter(isIdentifier)
    return [...new Set(names.map(({ name }) => String(name)))]
  })
  const reusedNames = declared.filter((name, index) => declared.indexOf(name) !== index)
  return {
    tokens,
    functions,
    statements: listStatements(nodes),
    loops: listLoops(text, nodes),
    logicalAssignments: listLogicalAssignments(text, nodes),
    reusedNames,
  }
}

function listStatements(nodes: Syntax[]): SourceOutline['statements'] {
  const arrowBodies = nodes
    .filter(({ type }) => type === 'ArrowFunctionExpression')
    .map(({ body }) => body as Syntax)
  const statements = nodes.filter(({ type }) => /(Statement|Declaration)$/.test(type))
  const calls = nodes
    .filter(({ type }) => type === 'LogicalExpression')
    .map(({ right }) => right as Syntax)
    .filter(({ type }) => type === 'CallExpression' || type === 'ImportExpression')
  const operands = new Set([
    ...calls,
    ...nodes.filter(isLogicalAssignment).map(({ right }) => right as Syntax),
  ])
  return [...statements, ...arrowBodies, ...operands]
    .filter(({ type }) => type !== 'BlockStatement')
    .map((node) => {
      const { start, end } = node.loc
      return {
        line: start.line,
        from: start.column,
        to: end.line === start.line ? end.column : Infinity,
        canResume: canResume(node),
        ...(operands.has(node) && { isOperand: true }),
      }
    })
}

function listLogicalAssignments(text: string, nodes: Syntax[]): SourceOutline['logicalAssignments'] {
  return nodes.filter(isLogicalAssignment).map(({ loc, operator = '', right }) => ({
    start: loc.start,
    operator,
    right: skipParentheses(right as Syntax, text).loc.start,
  }))
}

/** The first part of an expression that doesn't start with a parenthesis. It may be on a later line. */
function skipParentheses(expression: Syntax, text: string): Syntax {
  // A function is counted where it starts, and its parameters have parentheses of their own.
  if (expression.params) return expression
  return (
    minBy(
      listNodes(expression).filter(({ start }) => text[start] !== '('),
      ({ start }) => start,
    ) ?? expression
  )
}

/** Leaves out a loop that may wait for its collection, because its body then starts in a later call. */
function listLoops(text: string, nodes: Syntax[]): SourceOutline['loops'] {
  return nodes.flatMap((node) => {
    const { right, body, property } = (/^For(Of|In)/.test(node.type) ? node : matchForEach(node)) as LoopParts
    if (!right || !body || node.await || canResume(right)) return []
    const first = body.type === 'BlockStatement' ? (body.body as Syntax[])[0] : body
    // A recording doesn't say whether these ran.
    if (!first || /^(TS|Function|Empty|Block)/.test(first.type)) return []
    const { start } = node.loc
    const { line } = property?.loc.start ?? start
    return { start, line, body: first.loc.start, collection: text.slice(right.start, right.end) }
  })
}

type LoopParts = { right?: Syntax; body?: Syntax; property?: Syntax }

function matchForEach({ type, expression }: Syntax) {
  if (type !== 'ExpressionStatement' || expression?.type !== 'CallExpression') return {}
  const { object, property } = expression.callee as Syntax
  return property?.name === 'forEach'
    ? { right: object, property, body: expression.arguments?.[0]?.body }
    : {}
}

const canResume = (node: Syntax) =>
  listNodes(node).some(({ type }) => type === 'AwaitExpression' || type === 'YieldExpression')

const isIdentifier = ({ type }: Syntax) => type === 'Identifier'

/** The last two are the parts of a template. */
const literalLabels = ['string', 'regexp', 'num', 'bigint', '...${', '...`']

/** Only the syntax tree knows whether a word such as `delete` or `type` is a keyword where it stands. */
function classifyToken(
  { type, start }: BabelToken,
  identifiers: Set<number>,
): SyntaxToken['kind'] | undefined {
  if (typeof type === 'string') return 'comment'
  if (identifiers.has(start)) return undefined
  if (type.keyword || type.label === 'name') return 'keyword'
  return literalLabels.includes(type.label) ? 'literal' : undefined
}
