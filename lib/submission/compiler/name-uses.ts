import { parseSource, type Syntax } from '../../runtime/program/parse-source.ts'
import { listChildren } from '../../runtime/program/syntax-tree.ts'

/** One occurrence of a name in code that runs, as opposed to in a type. `line` and `column` count from 1. */
export type NameUse = {
  name: string
  line: number
  column: number
  role: 'variable' | 'property' | 'key'
  isWrite: boolean
  /** The code before a property's dot. */
  object: string | undefined
  /** The code for the object that gets this name here, as in `a.x = 1` or `Object.assign(a, { x })`. */
  target: string | undefined
  /** For a key in an object literal, the literal's `type`. */
  messageType: unknown
  /** The code allows for the name to be missing, as in `typeof x` or `a.x ?? a.y`. */
  isGuarded: boolean
  /** Whether a wrong name here can change what the program does without ending the run. */
  failsSilently: boolean
}

const typeFields = [
  'typeAnnotation',
  'typeParameters',
  'typeArguments',
  'superTypeArguments',
  'returnType',
  'implements',
]

export function listNameUses(source: string): NameUse[] {
  const uses: NameUse[] = []
  const aliases = new Map<string | undefined, string>()
  function visit(node: Syntax, ancestors: Syntax[]): void {
    if (node.type === 'TSInterfaceDeclaration') return
    if (node.type === 'Identifier' || node.type === 'StringLiteral')
      uses.push(describeUse(node, ancestors, source))
    if (
      node.type === 'VariableDeclarator' &&
      node.id?.name &&
      node.init &&
      isSharedObject(quoteBare(node.init, source))
    )
      aliases.set(node.id.name, quoteBare(node.init, source))
    const path = [node, ...ancestors]
    for (const child of listChildren(node, (field) => typeFields.includes(field))) visit(child, path)
  }
  visit(parseSource(source, { errorRecovery: true }).program, [])
  return uses.map((use) => ({ ...use, target: aliases.get(use.target) ?? use.target }))
}

export const isGlobalObject = (code: string): boolean => /^global(This)?$/.test(code)

/** Whether a property of this object is visible through other names. */
export const isSharedObject = (code: string): boolean =>
  isGlobalObject(code) || /\.(prototype|__proto__)$|^(Object|Reflect)\.getPrototypeOf\(/.test(code)

/** An expression's code, without the type assertions around it. */
function quoteBare(node: Syntax, source: string): string {
  return node.type.startsWith('TS') && node.expression
    ? quoteBare(node.expression, source)
    : source.slice(node.start, node.end)
}

/** The first argument of a call that defines the name in `node`, which is a later argument or a key of one. */
function findCallTarget(node: Syntax, ancestors: Syntax[], source: string): string | undefined {
  const isKey = ancestors[0]?.key === node
  const [argument, call] = isKey ? ancestors.slice(1) : [node, ancestors[0]]
  const [first, second] = call?.arguments ?? []
  if (!call?.callee || !first || second !== argument || argument?.type === 'Identifier') return undefined
  const target = quoteBare(first, source)
  const isDefinition = /^(Object|Reflect)\.(assign|set|definePropert(y|ies))$/.test(
    quoteBare(call.callee, source),
  )
  // The program may have a helper of its own, as in `extend(Array.prototype, 'sample', sample)`.
  return isDefinition || isSharedObject(target) ? target : undefined
}

function describeUse(node: Syntax, ancestors: Syntax[], source: string): NameUse {
  const quote = (part: Syntax | undefined) => part && source.slice(part.start, part.end)
  const [parent, grandparent] = ancestors
  const isLiteral = !parent?.computed || node.type === 'StringLiteral'
  const isProperty = isLiteral && parent?.property === node
  const isKey = isLiteral && parent?.key === node
  const [expression, user] = isProperty ? [parent, grandparent] : [node, parent]
  const isLeft = user?.left === expression
  const typeField = isKey ? grandparent?.properties?.find(({ key }) => key?.name === 'type') : undefined
  const throws = !isKey && (!isProperty || user?.callee === expression)
  const hasFallbackProperty =
    isProperty &&
    ['??', '||'].includes(user?.operator ?? '') &&
    quote(user?.left?.object) === quote(user?.right?.object)
  const isInTryBlock = () => ancestors.some(({ block }) => block && ancestors.includes(block))
  const isLogged = () =>
    ancestors.some(({ callee }) => /^(console\.\w+|(node\.)?log)$/.test(quote(callee) ?? ''))
  const isAssigned = isLeft && /^(Assignment|For)/.test(user?.type ?? '')
  return {
    name: node.name ?? String(node.value),
    line: node.loc.start.line,
    column: node.loc.start.column + 1,
    role: isProperty ? 'property' : isKey ? 'key' : 'variable',
    isWrite: isKey ? grandparent?.type !== 'ObjectPattern' : isAssigned,
    target:
      isProperty && isAssigned && parent.object
        ? quoteBare(parent.object, source)
        : findCallTarget(node, ancestors, source),
    object: isProperty ? quote(parent.object) : undefined,
    messageType: (typeField?.value as Syntax | undefined)?.value,
    isGuarded: user?.operator === 'typeof' || hasFallbackProperty,
    failsSilently: throws ? isInTryBlock() : !isLogged(),
  }
}
