import { SourceMap } from 'node:module'
import path from 'node:path'
import { type AnyNode, type CallExpression, type Identifier, parse } from 'acorn'
import { full, fullAncestor } from 'acorn-walk'
import type { CodeLine } from '../program/code-recording.ts'
import { probeName as probe } from '../program/probe-api.ts'
import { nodeJsHeader } from '../program/script.ts'
import type { Bundle } from '../program/source-location.ts'
import { listBoundNames, listInputs } from './bindings.ts'
import { findEffect } from './effects.ts'
import { isConditionOperand } from './operands.ts'

/** A longer operand would leave no room for its value. */
const maxOperandLength = 32

/** A `callback` is an arrow function's expression, and an `operand` is a call that `&&`, `||` or `??` may skip. */
type CounterKind = 'statement' | 'callback' | 'operand'

export type InstrumentedProgram = {
  code: string
  /** Each probe's line. A line can have several entries, because each `ran` call has its own counter. */
  sites: CodeLine[]
  /** For each site that is a counter, the column where its statement starts. */
  counters: { site: number; column: number; kind: CounterKind }[]
  /** For each site that is a binding or an operand of a condition, its name. */
  localNames: Map<number, { name: string; isOperand: boolean }>
  sources: { [file: string]: string }
}

/** Inserts calls to the `Probe` into the learner's own files. Packages and the bundler's helpers are left alone. */
export function instrument(bundle: Bundle, { auditsWrites = false } = {}): InstrumentedProgram {
  const header = bundle.code.startsWith(nodeJsHeader) ? nodeJsHeader : ''
  const code = bundle.code.slice(header.length)
  const { sites, sources, findOrigin, findSite, findName } = createSiteTable(bundle)
  /** At one position, inner nodes close first and outer nodes open first. */
  const insertions: { at: number; rank: number; text: string }[] = []
  const tree = parse(code, { ecmaVersion: 'latest', locations: true, allowAwaitOutsideFunction: true })

  let writeCount = 0
  const counters: InstrumentedProgram['counters'] = []
  const countRun = (lineSite: number, part: AnyNode, kind: CounterKind = 'statement') => {
    const site = sites.push(sites[lineSite] as CodeLine) - 1
    const origin = findOrigin(part)
    if (origin) counters.push({ site, column: origin.originalColumn, kind })
    return `${probe}.ran(${site})`
  }

  const localNames: InstrumentedProgram['localNames'] = new Map()
  const addLocal = (part: AnyNode, name: string, isOperand: boolean) => {
    const line = sites[findSite(part) ?? -1]
    if (!auditsWrites || line === undefined) return undefined
    localNames.set(sites.length, { name, isOperand })
    return sites.push(line) - 1
  }
  const reportBinding = (id: Identifier) => {
    const site = addLocal(id, findName(id), false)
    return site === undefined ? '' : `;${probe}.bound(${site},${id.name});`
  }
  /** An expression's code, with the learner's names in place of the bundler's. */
  const quote = (part: AnyNode) =>
    listIdentifiers(part)
      .sort((a, b) => b.start - a.start)
      .reduce(
        (text, id) => text.slice(0, id.start - part.start) + findName(id) + text.slice(id.end - part.start),
        code.slice(part.start, part.end),
      )

  fullAncestor(tree, (node, _state, ancestors) => {
    if (ancestors.some(isModuleGlue)) return
    const depth = ancestors.length
    const insert = (at: number, text: string, rank = depth) => insertions.push({ at, rank, text })
    const wrap = (part: AnyNode, before: (site: number) => string, after: string, site = findSite(part)) => {
      if (site === undefined) return
      insert(part.start, before(site))
      insert(part.end, after, -depth)
    }
    const wrapValue = (part: AnyNode, method: string, site = findSite(node)) =>
      wrap(part, () => ` ${probe}.${method}(${site},(`, '))', site)
    const wrapBody = (part: AnyNode | null | undefined) => {
      if (part && part.type !== 'BlockStatement')
        wrap(part, (site) => `{${listInputs(node).map(reportBinding).join('')}${countRun(site, part)};`, '}')
    }
    const markStatements = (parts: AnyNode[]) => {
      for (const part of parts.filter(isExecutable)) {
        const site = findSite(part)
        if (site !== undefined) insert(part.start, `${countRun(site, part)};`)
        for (const id of listBoundNames(part)) insert(part.end, reportBinding(id), -depth)
      }
    }
    if (node.end - node.start <= maxOperandLength && isConditionOperand(ancestors)) {
      const site = addLocal(node, quote(node), true)
      if (site !== undefined) {
        // Inside its parent's wrappers, and outside its own.
        insert(node.start, ` ${probe}.bound(${site},(`, depth - 0.5)
        insert(node.end, '))', 0.5 - depth)
      }
    }
    const effect = auditsWrites ? findEffect(node, ancestors) : undefined
    if (effect?.kind === 'hiding') wrap(effect.part, () => `(${probe}.hiding(),`, ')')
    else if (effect?.kind === 'assigning') {
      const name = JSON.stringify(findName(effect.variable))
      wrap(effect.part, (site) => `(${probe}.assigning(${site},${name}),`, ')')
    } else if (effect !== undefined) {
      const { kind, part, key } = effect
      const site =
        (node.type === 'CallExpression' ? describeCallee(node, findSite).site : undefined) ?? findSite(part)
      const write = writeCount++
      const rest =
        key === undefined ? '' : typeof key === 'string' ? `,${write},${JSON.stringify(key)}` : `,${write}`
      wrap(part, () => ` ${probe}.${kind}(${site},(`, `)${rest})`, site)
      if (typeof key === 'object' && site !== undefined)
        wrap(key, () => ` ${probe}.keying(${site},(`, `),${write},${kind === 'writing'})`, site)
    }
    switch (node.type) {
      case 'Program':
      case 'BlockStatement': {
        const first = node.body.find((statement) => !('directive' in statement))
        const isModule = ancestors.filter(({ type }) => type === 'BlockStatement').length <= (header ? 0 : 1)
        const calls = findStateVariables(node, isModule)
          .filter((id) => findSite(id) !== undefined)
          .map((id) => `${probe}.variable(${JSON.stringify(findName(id))},()=>${id.name});`)
        calls.push(...listInputs(ancestors.at(-2)).map(reportBinding))
        if (first && calls.length > 0) insert(first.start, calls.join(''))
        return markStatements(node.body)
      }
      case 'SwitchCase':
        return markStatements(node.consequent)
      case 'IfStatement':
        for (const branch of [node.consequent, node.alternate]) {
          // The source map has no entry for the `if` of an `else if`, but it has one for the condition.
          if (branch?.type === 'IfStatement' && branch === node.alternate)
            wrap(branch, (site) => `{${countRun(site, branch.test)};`, '}', findSite(branch.test))
          else wrapBody(branch)
        }
        return
      case 'ForStatement':
      case 'ForInStatement':
      case 'ForOfStatement':
      case 'WhileStatement':
      case 'DoWhileStatement':
        return wrapBody(node.body)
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
        if (node.right.type === 'CallExpression')
          wrap(node.right, (site) => `(${countRun(site, node.right, 'operand')},`, ')')
        return
      case 'CallExpression': {
        const { name, site } = describeCallee(node, findSite)
        const [first, second] = node.arguments
        const handler = name === 'catch' ? first : name === 'then' ? second : undefined
        if (handler && handler.type !== 'SpreadElement') wrapValue(handler, 'catching', site)
        // `send`, `rpc` and `reply` all take the body second, and may be called under any name.
        else if (second && !/Spread|Literal|Function/.test(second.type)) wrapValue(second, 'passed', site)
        const last = node.arguments.at(-1)
        if (last && last.type !== 'SpreadElement' && maySetTimer(name, node))
          wrapValue(last, 'scheduling', site)
        return
      }
      case 'CatchClause': {
        const site = findSite(node)
        if (site === undefined) return
        const report = `${probe}Error){${probe}.caught(${site},${probe}Error);`
        // Rethrowing into the original clause preserves its binding, which may be a pattern.
        if (node.param) insert(node.param.start, `${report}try{throw ${probe}Error}catch(`)
        else insert(node.body.start, `(${report}`)
        return insert(node.end, '}', -depth)
      }
      case 'PropertyDefinition':
        if (node.key.type === 'PrivateIdentifier' && findSite(node) !== undefined) {
          const name = `#${node.key.name}`
          insert(node.start, `static{${probe}.privateField("${name}",o=>${name} in o,o=>o.${name})}`)
        }
        return
      case 'NewExpression': {
        const isUnnamed = /^(ExpressionStatement|Member|Arrow|Return|Unary)/.test(
          ancestors.at(-2)?.type ?? '',
        )
        if (isUnnamed && node.callee.type === 'Identifier' && !(node.callee.name in globalThis)) {
          const name = JSON.stringify(findName(node.callee))
          wrap(node, () => `${probe}.instance(${name},`, ')')
        }
        return
      }
      default:
    }
  })

  insertions.sort((a, b) => a.at - b.at || a.rank - b.rank)
  const pieces = insertions.map(({ at, text }, index) => text + code.slice(at, insertions[index + 1]?.at))
  return {
    code: header + code.slice(0, insertions[0]?.at) + pieces.join(''),
    sites,
    counters,
    localNames,
    sources,
  }
}

function createSiteTable({ file: entryFile, sourceMap }: Bundle) {
  const map = new SourceMap(sourceMap)
  const files = new Map<string, string>()
  const sources: InstrumentedProgram['sources'] = {}
  for (const [index, source] of sourceMap.sources.entries()) {
    const file = path.resolve(path.dirname(entryFile), source)
    const text = sourceMap.sourcesContent[index] ?? ''
    const isGenerated = /^[\w-]{2,}:/.test(source) || (source === 'entry.js' && text.includes('__exported('))
    if (isGenerated || /(^|\/)node_modules\//.test(source)) continue
    files.set(source, file)
    sources[file] = text
  }
  const sites: CodeLine[] = []
  const indexes = new Map<string, number>()

  function findOrigin({ loc }: AnyNode) {
    if (!loc) return undefined
    const entry = map.findEntry(loc.start.line - 1, loc.start.column)
    // For the bundler's own code, the map returns the last entry before it.
    return 'originalLine' in entry && entry.generatedLine === loc.start.line - 1 ? entry : undefined
  }

  function findSite(node: AnyNode): number | undefined {
    const origin = findOrigin(node)
    const file = origin && files.get(origin.originalSource)
    if (origin === undefined || file === undefined) return undefined
    const line = origin.originalLine + 1
    const key = `${line}:${file}`
    if (!indexes.has(key)) indexes.set(key, sites.push({ file, line }) - 1)
    return indexes.get(key)
  }

  /** The bundler renames variables that shadow others. */
  function findName(id: Identifier): string {
    const { name } = (findOrigin(id) ?? {}) as { name?: string }
    return name !== undefined && id.name.includes(name) ? name : id.name
  }

  return { sites, sources, findOrigin, findSite, findName }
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
