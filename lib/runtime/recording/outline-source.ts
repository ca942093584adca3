// Babel parses a learner's source, because it reads TypeScript and recovers from errors. Acorn parses bundles, because
// it also validates regular expressions.

import { parse } from '@babel/parser'
import type { SourceOutline, SourcePosition, SyntaxToken } from '../program/code-recording.ts'

type Located = { loc: { start: SourcePosition; end: SourcePosition } }
type BabelToken = Located & {
  type: string | { label: string; keyword?: string }
  start: number
}
type BabelNode = Located & { type: string; start: number; end: number; [field: string]: unknown }

/** Finds the tokens, statements and functions of a TypeScript or JavaScript file. Returns undefined if it doesn't parse. */
export function outlineSource(text: string): SourceOutline | undefined {
  try {
    const file = parse(text, {
      sourceType: 'module',
      plugins: ['typescript', 'decorators'],
      tokens: true,
      errorRecovery: true,
      attachComment: false,
    })
    return buildOutline(text, listNodes(file.program), file.tokens ?? [])
  } catch (error) {
    if (error instanceof SyntaxError || error instanceof RangeError) return undefined
    throw error
  }
}

function buildOutline(text: string, nodes: BabelNode[], babelTokens: BabelToken[]): SourceOutline {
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
  const declared = nodes.flatMap(({ id, params, param }) => {
    const names = listNodes([id, params, param]).filter(isIdentifier)
    return [...new Set(names.map(({ name }) => String(name)))]
  })
  const reusedNames = declared.filter((name, index) => declared.indexOf(name) !== index)
  return { tokens, functions, statements: listStatements(nodes), loops: listLoops(text, nodes), reusedNames }
}

function listStatements(nodes: BabelNode[]): SourceOutline['statements'] {
  const arrowBodies = nodes
    .filter(({ type }) => type === 'ArrowFunctionExpression')
    .map(({ body }) => body as BabelNode)
  const statements = nodes.filter(({ type }) => /(Statement|Declaration)$/.test(type))
  const operands = nodes
    .filter(({ type }) => type === 'LogicalExpression')
    .map(({ right }) => right as BabelNode)
    .filter(({ type }) => type === 'CallExpression')
  return [...statements, ...arrowBodies, ...operands]
    .filter(({ type }) => type !== 'BlockStatement')
    .map((node) => {
      const { start, end } = node.loc
      return {
        line: start.line,
        from: start.column,
        to: end.line === start.line ? end.column : Infinity,
        canResume: canResume(node),
      }
    })
}

/** Leaves out a loop that may wait for its collection, because its body then starts in a later call. */
function listLoops(text: string, nodes: BabelNode[]): SourceOutline['loops'] {
  return nodes.flatMap((node) => {
    const { right, body } = (/^For(Of|In)/.test(node.type) ? node : matchForEach(node)) as LoopParts
    if (!right || !body || node.await || canResume(right)) return []
    const first = body.type === 'BlockStatement' ? (body.body as BabelNode[])[0] : body
    // A recording doesn't say whether these ran.
    if (!first || /^(TS|Function|Empty|Block)/.test(first.type)) return []
    return { start: node.loc.start, body: first.loc.start, collection: text.slice(right.start, right.end) }
  })
}

type LoopParts = { right?: BabelNode; body?: BabelNode }

function matchForEach({ type, expression }: BabelNode) {
  const call = expression as BabelNode
  if (type !== 'ExpressionStatement' || call.type !== 'CallExpression') return {}
  const { object, property } = call.callee as Record<string, BabelNode>
  const [callback] = call.arguments as BabelNode[]
  return property?.name === 'forEach' ? { right: object, body: callback?.body } : {}
}

const canResume = (node: BabelNode) =>
  listNodes(node).some(({ type }) => type === 'AwaitExpression' || type === 'YieldExpression')

const isIdentifier = ({ type }: BabelNode) => type === 'Identifier'

function listNodes(value: unknown): BabelNode[] {
  if (Array.isArray(value)) return value.flatMap(listNodes)
  if (typeof value !== 'object' || value === null || !('type' in value)) return []
  return [value as BabelNode, ...Object.values(value).flatMap(listNodes)]
}

/** Only the syntax tree knows whether a word such as `delete` or `type` is a keyword where it stands. */
function classifyToken(
  { type, start }: BabelToken,
  identifiers: Set<number>,
): SyntaxToken['kind'] | undefined {
  if (typeof type === 'string') return 'comment'
  if (identifiers.has(start)) return undefined
  if (type.keyword || type.label === 'name') return 'keyword'
  return ['string', 'template', '`', 'regexp', 'num', 'bigint'].includes(type.label) ? 'literal' : undefined
}
