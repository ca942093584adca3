import type {
  AnyNode,
  AssignmentExpression,
  BlockStatement,
  CallExpression,
  CatchClause,
  Identifier,
  IfStatement,
  NewExpression,
  Program,
} from 'acorn'
import { full, fullAncestor } from 'acorn-walk'
import type { ScriptBundle } from '../program/bundle.ts'
import { parseBundle } from '../program/parse-bundle.ts'
import { probeName as probe } from '../program/probe-api.ts'
import { applyEdits, isLogicalAssignment, listNodes } from '../program/syntax-tree.ts'
import { listBoundNames, listInputs } from './bindings.ts'
import { reportContinuationLine } from './continuation-lines.ts'
import { findEffect } from './effects.ts'
import { createSiteTable, type ProgramSites, type SiteTable } from './site-table.ts'

/** A longer operand would leave no room for its value. */
const maxOperandLength = 32

/** `functions` are ranges of the original bundle. An inner function comes before the one around it. */
export type InstrumentedProgram = ProgramSites & { code: string; functions: { start: number; end: number }[] }

/** The bundle's code, and the text to insert into it so far. */
type Draft = {
  code: string
  /** How many blocks surround a module's top-level statements. */
  moduleDepth: number
  /** At one position, inner nodes close first and outer nodes open first. */
  insertions: { start: number; rank: number; text: string }[]
  writeCount: number
}

/** Inserts calls to the `Probe` into the learner's own files. Packages and the bundler's helpers are left alone. */
export function instrument(bundle: ScriptBundle, { auditsWrites = false } = {}): InstrumentedProgram {
  const { kind, code } = bundle
  const table = createSiteTable(bundle, auditsWrites)
  // For the node API, the bundler wraps the modules in a function.
  const draft: Draft = { code, moduleDepth: kind === 'node-api' ? 1 : 0, insertions: [], writeCount: 0 }
  const functions: InstrumentedProgram['functions'] = []

  fullAncestor(parseBundle(code), (node, _state, ancestors) => {
    if (ancestors.some(isModuleGlue)) return
    if ('params' in node) functions.push({ start: node.start, end: node.end })
    const editor = createNodeEditor(node, ancestors, table, draft)
    reportContinuationLine(editor)
    reportOperand(editor)
    if (auditsWrites) reportWrite(editor)
    instrumentByType(editor)
  })

  draft.insertions.sort((a, b) => a.rank - b.rank)
  return { ...table, code: applyEdits(code, draft.insertions), functions }
}

type NodeEditor = ReturnType<typeof createNodeEditor>

/** Inserts text around the parts of one syntax node. */
function createNodeEditor(node: AnyNode, ancestors: AnyNode[], table: SiteTable, draft: Draft) {
  const { findSite } = table
  const depth = ancestors.length
  const insert = (start: number, text: string, rank = depth) => {
    draft.insertions.push({ start, rank, text })
  }
  const wrap = (part: AnyNode, before: (site: number) => string, after: string, site = findSite(part)) => {
    if (site === undefined) return
    insert(part.start, before(site))
    insert(part.end, after, -depth)
  }
  const wrapValue = (part: AnyNode, method: string, site = findSite(node)) =>
    wrap(part, () => ` ${probe}.${method}(${site},(`, '))', site)
  return { node, ancestors, depth, table, draft, insert, wrap, wrapValue }
}

function reportOperand({ node, ancestors, depth, table, draft, insert }: NodeEditor): void {
  if (node.end - node.start > maxOperandLength || !isConditionOperand(ancestors)) return
  const site = table.addLocal(node, quote(node, draft.code, table), true)
  if (site === undefined) return
  // Inside its parent's wrappers, and outside its own.
  insert(node.start, ` ${probe}.bound(${site},(`, depth - 0.5)
  insert(node.end, '))', 0.5 - depth)
}

/** An expression's code, with the learner's names in place of the bundler's. */
function quote(part: AnyNode, code: string, { findName }: SiteTable): string {
  let text = code.slice(part.start, part.end)
  for (const id of listIdentifiers(part).sort((a, b) => b.start - a.start))
    text = text.slice(0, id.start - part.start) + findName(id) + text.slice(id.end - part.start)
  return text
}

function reportWrite({ node, ancestors, table, draft, wrap }: NodeEditor): void {
  const effect = findEffect(node, ancestors)
  if (effect === undefined) return
  if (effect.kind === 'hiding') wrap(effect.part, () => `(${probe}.hiding(),`, ')')
  else if (effect.kind === 'assigning') {
    const name = JSON.stringify(table.findName(effect.variable))
    wrap(effect.part, (site) => `(${probe}.assigning(${site},${name}),`, ')')
  } else {
    const { kind, part, key } = effect
    const methodSite = node.type === 'CallExpression' ? describeCallee(node, table.findSite).site : undefined
    const site = methodSite ?? table.findSite(part)
    const write = draft.writeCount++
    const writeArgument = key === undefined ? '' : `,${write}`
    const keyArgument = typeof key === 'string' ? `,${JSON.stringify(key)}` : ''
    wrap(part, () => ` ${probe}.${kind}(${site},(`, `)${writeArgument}${keyArgument})`, site)
    if (typeof key === 'object' && site !== undefined)
      wrap(key, () => ` ${probe}.keying(${site},(`, `),${write},${kind === 'writing'})`, site)
  }
}

function instrumentByType(editor: NodeEditor) {
  const { node, insert, wrap, wrapValue } = editor
  const { findSite, countRun } = editor.table
  switch (node.type) {
    case 'Program':
    case 'BlockStatement':
      reportVariables(node, editor)
      return countStatements(node.body, editor)
    case 'SwitchCase':
      return countStatements(node.consequent, editor)
    case 'IfStatement':
      for (const branch of [node.consequent, node.alternate]) {
        // The source map has no entry for the `if` of an `else if`, but it has one for the condition.
        if (branch?.type === 'IfStatement' && branch === node.alternate) countCondition(branch, editor)
        else countBody(branch, editor)
      }
      return
    case 'ForStatement':
    case 'ForInStatement':
    case 'ForOfStatement':
    case 'WhileStatement':
    case 'DoWhileStatement':
      return countBody(node.body, editor)
    case 'ReturnStatement':
      return node.argument && wrapValue(node.argument, 'passed')
    case 'ThrowStatement':
      return wrapValue(node.argument, 'threw')
    case 'ArrowFunctionExpression':
      if (node.expression)
        wrap(
          node.body,
          (site) => `(${countRun(site, node.body, 'callback')},${probe}.passed(${site},(`,
          ')))',
        )
      return
    case 'LogicalExpression':
      return node.right.type === 'CallExpression' && countOperand(node.right, editor)
    case 'AssignmentExpression':
      return isLogicalAssignment(node) && countRightSide(node, editor)
    case 'CallExpression':
      return reportArguments(node, editor)
    case 'CatchClause':
      return reportCaughtError(node, editor)
    case 'PropertyDefinition':
      if (node.key.type === 'PrivateIdentifier' && findSite(node) !== undefined) {
        const name = `#${node.key.name}`
        insert(node.start, `static{${probe}.privateField("${name}",o=>${name} in o,o=>o.${name})}`)
      }
      return
    case 'NewExpression':
      return reportUnnamedInstance(node, editor)
    default:
  }
}

function reportVariables(
  block: Program | BlockStatement,
  { ancestors, table, draft, insert }: NodeEditor,
): void {
  const first = block.body.find((statement) => !('directive' in statement))
  const isModule = ancestors.filter(({ type }) => type === 'BlockStatement').length <= draft.moduleDepth
  const reports = findStateVariables(block, isModule)
    .filter((id) => table.findSite(id) !== undefined)
    .map((id) => `${probe}.variable(${JSON.stringify(table.findName(id))},()=>${id.name});`)
  reports.push(...listInputs(ancestors.at(-2)).map(table.reportBinding))
  if (first && reports.length > 0) insert(first.start, reports.join(''))
}

function countStatements(statements: AnyNode[], { depth, table, insert }: NodeEditor): void {
  for (const statement of statements.filter(isExecutable)) {
    const site = table.findSite(statement)
    if (site !== undefined) insert(statement.start, `${table.countRun(site, statement)};`)
    for (const id of listBoundNames(statement)) insert(statement.end, table.reportBinding(id), -depth)
  }
}

/** Counts a body that has no braces. A block is instrumented when the walk reaches it. */
function countBody(body: AnyNode | null | undefined, { node, table, wrap }: NodeEditor): void {
  if (!body || body.type === 'BlockStatement') return
  const reportInputs = () => listInputs(node).map(table.reportBinding).join('')
  wrap(body, (site) => `{${reportInputs()}${table.countRun(site, body)};`, '}')
}

function countCondition(elseIf: IfStatement, { table, wrap }: NodeEditor): void {
  const start = findMappedStart(elseIf.test, table)
  wrap(elseIf, (site) => `{${table.countRun(site, start)};`, '}', table.findSite(start))
}

function countOperand(operand: AnyNode, { table, wrap }: NodeEditor): void {
  const start = findMappedStart(operand, table)
  wrap(operand, (site) => `(${table.countRun(site, start, 'operand')},`, ')', table.findSite(start))
}

function countRightSide({ left, right }: AssignmentExpression, editor: NodeEditor): void {
  const { depth, table, insert } = editor
  if (table.findSite(right) === undefined) return
  countOperand(right, editor)
  if (left.type !== 'Identifier' || !/Function|Class/.test(right.type)) return
  // A wrapped function or class no longer gets its name from the variable, so it gets that name from a property.
  insert(right.start, `{["${left.name}"]:`, depth + 0.5)
  insert(right.end, `}.${left.name}`, -depth - 0.5)
}

/** An expression that starts with a parenthesis isn't in the source map, but its first part is. */
function findMappedStart(expression: AnyNode, { findExactSite }: SiteTable): AnyNode {
  return listNodes(expression).find((part) => findExactSite(part) !== undefined) ?? expression
}

function reportArguments(node: CallExpression, { table, wrapValue }: NodeEditor): void {
  const { name, site } = describeCallee(node, table.findSite)
  const second = node.arguments[1]
  const handler = findRejectionHandler(name, node)
  if (handler && handler.type !== 'SpreadElement') wrapValue(handler, 'catching', site)
  // `send`, `rpc` and `reply` all take the body second, and may be called under any name.
  else if (second && !/Spread|Literal|Function/.test(second.type)) wrapValue(second, 'passed', site)
  const last = node.arguments.at(-1)
  if (last && last.type !== 'SpreadElement' && maySetTimer(name, node)) wrapValue(last, 'scheduling', site)
}

function findRejectionHandler(method: string | undefined, call: CallExpression): AnyNode | undefined {
  if (method === 'catch') return call.arguments[0]
  return method === 'then' ? call.arguments[1] : undefined
}

function reportCaughtError(node: CatchClause, { depth, table, insert }: NodeEditor): void {
  const site = table.findSite(node)
  if (site === undefined) return
  const report = `${probe}Error){${probe}.caught(${site},${probe}Error);`
  // Rethrowing into the original clause preserves its binding, which may be a pattern.
  if (node.param) insert(node.param.start, `${report}try{throw ${probe}Error}catch(`)
  else insert(node.body.start, `(${report}`)
  insert(node.end, '}', -depth)
}

function reportUnnamedInstance(node: NewExpression, { ancestors, table, wrap }: NodeEditor): void {
  const isUnnamed = /^(ExpressionStatement|Member|Arrow|Return|Unary)/.test(ancestors.at(-2)?.type ?? '')
  if (isUnnamed && node.callee.type === 'Identifier' && !(node.callee.name in globalThis)) {
    const name = JSON.stringify(table.findName(node.callee))
    wrap(node, () => `${probe}.instance(${name},`, ')')
  }
}

function isExecutable(statement: AnyNode): boolean {
  return statement.type !== 'FunctionDeclaration' && !('directive' in statement) && !isModuleGlue(statement)
}

/** The bundler's code for imports and exports. The source map attributes it to an import, or to a file's first line. */
function isModuleGlue(node: AnyNode): boolean {
  const isNamed = (id: AnyNode, pattern: RegExp) => id.type === 'Identifier' && pattern.test(id.name)
  if (node.type === 'VariableDeclaration')
    return node.kind === 'var' && node.declarations.every(({ id }) => isNamed(id, /^import_|_exports\d*$/))
  const call =
    node.type === 'ExpressionStatement' ? node.expression : node.type === 'ReturnStatement' && node.argument
  return !!call && call.type === 'CallExpression' && isNamed(call.callee, /^__(export|reExport|toCommonJS)$/)
}

/** In a method chain that spans lines, the site is the line of the method's name. */
function describeCallee({ callee }: CallExpression, findSite: (node: AnyNode) => number | undefined) {
  const target = callee.type === 'MemberExpression' && !callee.computed ? callee.property : callee
  return { name: target !== callee && 'name' in target ? target.name : undefined, site: findSite(target) }
}

function maySetTimer(method: string | undefined, { callee, arguments: args }: CallExpression): boolean {
  const name = callee.type === 'Identifier' ? callee.name : method
  // Unlike an array's `every`, the node's takes two arguments.
  if (name === 'after' || name === 'every') return args.length === 2
  return name === 'setTimeout' || name === 'setInterval'
}

/** The variables of a block that may outlive it: all of a module's, and otherwise those that a closure mentions. */
function findStateVariables(block: AnyNode & { body: AnyNode[] }, isModule: boolean): Identifier[] {
  const declarators = block.body.flatMap((part) =>
    part.type === 'VariableDeclaration' ? part.declarations : [],
  )
  if (declarators.length === 0) return []
  const captured = new Set<string>()
  if (!isModule)
    fullAncestor(block, (node, _state, ancestors) => {
      if (node.type === 'Identifier' && ancestors.some(({ type }) => type.includes('Function')))
        captured.add(node.name)
    })
  return declarators
    .filter(({ init }) => !/Function|Class/.test(init?.type ?? ''))
    .flatMap(({ id, init }) =>
      listIdentifiers(id).filter(
        ({ name }) => isModule || captured.has(name) || init?.type === 'NewExpression',
      ),
    )
    .filter(({ name }) => !/^(__|import_)|_exports$/.test(name))
}

function listIdentifiers(part: AnyNode): Identifier[] {
  const identifiers: Identifier[] = []
  full(part, (node) => {
    if (node.type === 'Identifier') identifiers.push(node)
  })
  return identifiers
}

/** Whether the last of `ancestors` decides a condition: it's a side of a comparison, or is tested by itself. */
function isConditionOperand(ancestors: AnyNode[]): boolean {
  const node = ancestors.at(-1) as AnyNode
  if (isConnective(node) || isComparison(node) || isLiteral(node)) return false
  const index = ancestors.findLastIndex((other) => other !== node && !isConnective(other))
  const owner = ancestors[index]
  if (owner?.type === 'IfStatement' || owner?.type === 'ConditionalExpression')
    return owner.test === ancestors[index + 1]
  return owner !== undefined && isComparison(owner)
}

const isConnective = (node: AnyNode) =>
  node.type === 'LogicalExpression' || (node.type === 'UnaryExpression' && node.operator === '!')

const isComparison = (node: AnyNode) =>
  node.type === 'BinaryExpression' && /^([<>]=?|[!=]==?)$/.test(node.operator)

/** Includes `-1`, and `void 0`, which is how the bundler writes `undefined`. */
const isLiteral = (node: AnyNode) =>
  (node.type === 'UnaryExpression' ? node.argument : node).type === 'Literal'
