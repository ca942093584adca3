import type { AnyNode, AssignmentProperty, MemberExpression, Property } from 'acorn'
import { probeName as probe } from '../program/probe-api.ts'
import { listNodes } from '../program/syntax-tree.ts'
import type { SiteTable } from './site-table.ts'

/** Inserts text around the last of `ancestors`. See `Draft.insertions` in instrument.ts for `rank`. */
type NodeEditor = {
  node: AnyNode
  ancestors: AnyNode[]
  depth: number
  table: SiteTable
  insert(start: number, text: string, rank?: number): void
}

/**
 * Reports the later lines of a statement as they run. A statement's counter doesn't show that they did, because a branch,
 * a short circuit, an `await` or an exception can skip them. A line that has no safe place for a probe isn't reported.
 */
export function reportContinuationLine(editor: NodeEditor): void {
  const { node, ancestors, depth } = editor
  const parent = ancestors.at(-2)
  if (isValue(node, parent))
    reportBefore(node, depth, findNewLine(node, ancestors.slice(0, -1), editor), editor)
  if (node.type === 'Property') reportProperty(node, editor)
  if (node.type === 'MemberExpression' && !node.computed) reportChainLink(node, editor)
  if (node.type === 'SpreadElement') reportAfterChain(node, ancestors.slice(0, -1), editor)
}

function reportProperty(node: Property | AssignmentProperty, editor: NodeEditor): void {
  const { ancestors, depth, insert } = editor
  const site = findNewLine(node, ancestors, editor)
  if (site === undefined || !isPlainExpression(node.value)) return
  // The key is computed, because `__proto__: value` would set the prototype.
  if (node.shorthand && 'name' in node.key) insert(node.start, `["${node.key.name}"]:`)
  reportBefore(node.value, depth + 1, site, editor)
}

/** Wrapping a link itself would lose a method's `this`, or cut an optional chain in two. */
function reportChainLink(node: MemberExpression, editor: NodeEditor): void {
  const { ancestors, depth } = editor
  const parent = ancestors.at(-2)
  const argument =
    parent?.type === 'CallExpression' && parent.callee === node ? parent.arguments[0] : undefined
  if (argument === undefined || argument.type === 'SpreadElement')
    reportAfterChain(node.property, ancestors, editor)
  else reportBefore(argument, depth, findNewLine(node.property, ancestors, editor), editor)
}

/** Reports the line of `part` once the whole chain around the last of `ancestors` has its value. */
function reportAfterChain(part: AnyNode, ancestors: AnyNode[], editor: NodeEditor): void {
  const site = findNewLine(part, ancestors, editor)
  if (site === undefined) return
  const index = ancestors.findLastIndex((node, index) => !isChainedTo(node, ancestors[index - 1]))
  const chain = ancestors[index] as AnyNode
  const mayEndInLaterCall = listNodes(chain).some(
    ({ type, end }) => /^(Await|Yield)/.test(type) && end > part.start,
  )
  // This also leaves out an optional chain, which may have its value without having reached `part`.
  if (!isValue(chain, ancestors[index - 1]) || mayEndInLaterCall) return
  surround(chain, index + 1, ` ${probe}.reached(${site},(`, '))', editor)
}

function reportBefore(value: AnyNode, depth: number, site: number | undefined, editor: NodeEditor): void {
  if (site !== undefined) surround(value, depth, `(${probe}.reached(${site}),`, ')', editor)
}

/** Goes inside the wrappers of the value's parent, and outside its own. */
function surround(
  value: AnyNode,
  depth: number,
  before: string,
  after: string,
  { insert }: NodeEditor,
): void {
  insert(value.start, before, depth - 0.75)
  insert(value.end, after, 0.75 - depth)
}

/** The site of the line where `part` starts, unless a statement or a value around it already reports that line. */
function findNewLine(part: AnyNode, ancestors: AnyNode[], { table }: NodeEditor): number | undefined {
  const site = table.findExactSite(part)
  const reportsLine = (node: AnyNode, index: number) =>
    (/Statement|Declaration/.test(node.type) || isValue(node, ancestors[index - 1])) &&
    table.findExactSite(node) === site
  return site === undefined || ancestors.findLast(reportsLine) ? undefined : site
}

function isChainedTo(node: AnyNode, parent: AnyNode | undefined): boolean {
  if (parent?.type === 'MemberExpression') return parent.object === node
  return parent?.type === 'CallExpression' && parent.callee === node
}

/** A wrapped function or class would lose its name, and creating a function doesn't run its line. */
const isPlainExpression = ({ type }: AnyNode) =>
  /Expression$|Literal$|^Identifier$/.test(type) && !/Function|Class/.test(type)

/**
 * Whether only the value of an expression matters, so that it can be wrapped. That isn't so for a callee or the target of
 * an assignment, nor for what is iterated or destructured, whose code V8 quotes in its errors.
 */
function isValue(node: AnyNode, parent: AnyNode | undefined): boolean {
  if (!isPlainExpression(node)) return false
  switch (parent?.type) {
    case 'ArrayExpression':
    case 'AwaitExpression':
    case 'BinaryExpression':
    case 'ConditionalExpression':
    case 'DoWhileStatement':
    case 'ExpressionStatement':
    case 'ForStatement':
    case 'IfStatement':
    case 'LogicalExpression':
    case 'ReturnStatement':
    case 'SequenceExpression':
    case 'SwitchStatement':
    case 'TemplateLiteral':
    case 'ThrowStatement':
    case 'WhileStatement':
    case 'YieldExpression':
      return true
    case 'ArrowFunctionExpression':
      return parent.body === node
    case 'CallExpression':
    case 'NewExpression':
      return parent.callee !== node
    case 'MemberExpression':
      return parent.property === node
    case 'UnaryExpression':
      return parent.operator !== 'delete' && parent.operator !== 'typeof'
    case 'Property':
      return parent.value === node && !parent.shorthand
    case 'PropertyDefinition':
      return parent.value === node
    case 'AssignmentExpression':
    case 'AssignmentPattern':
      return parent.right === node && !parent.left.type.endsWith('Pattern')
    case 'VariableDeclarator':
      return parent.init === node && parent.id.type === 'Identifier'
    default:
      return false
  }
}
