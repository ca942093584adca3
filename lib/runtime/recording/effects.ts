import type { AnyNode, CallExpression, Identifier, MemberExpression } from 'acorn'
import { full } from 'acorn-walk'

/** `kind` is the method of `Probe` that must be told, and `part` is the expression to wrap. */
type Effect =
  /** `key` is the property's name or the expression for the key. Without it, the write may affect any entry. */
  | { kind: 'writing' | 'mutating'; part: AnyNode; key: AnyNode | string | undefined }
  | { kind: 'hiding'; part: AnyNode }
  | { kind: 'assigning'; part: AnyNode; variable: Identifier }

/** The program's own functions are instrumented, so only built-ins and the node API need to be listed. */
const mutators =
  /^(set|add|delete|getOrInsert(Computed)?|setFrom(Hex|Base64)|clear|push|pop|shift|unshift|splice|sort|reverse|fill|copyWithin)$/
const keyedMutators = /^(set|add|delete|getOrInsert(Computed)?)$/
const hiddenWrites = /^(assign|defineProperty|deleteProperty)$/

/** How an expression may change a node's state. A sync function's own variables aren't state. */
export function findEffect(node: AnyNode, ancestors: AnyNode[]): Effect | undefined {
  const findWrite = (target: AnyNode): Effect | undefined => {
    if (target.type === 'Identifier')
      return isLocal(target, ancestors) ? undefined : { kind: 'assigning', part: node, variable: target }
    const isPlain = target.type === 'MemberExpression' && canWrap(target.object)
    if (isPlain) return { kind: 'writing', part: target.object, key: getKey(target) }
    return { kind: 'hiding', part: node }
  }
  switch (node.type) {
    case 'AssignmentExpression':
      return findWrite(node.left)
    case 'UpdateExpression':
      return findWrite(node.argument)
    case 'UnaryExpression':
      return node.operator === 'delete' ? findWrite(node.argument) : undefined
    case 'CallExpression':
      return findCallEffect(node, ancestors)
    default:
      return undefined
  }
}

function findCallEffect(call: CallExpression, ancestors: AnyNode[]): Effect | undefined {
  const { callee } = call
  const id = callee.type === 'MemberExpression' ? callee.property : callee
  const name = id.type === 'Identifier' ? id.name : ''
  const receiver = callee.type === 'MemberExpression' && mutators.test(name) ? callee.object : undefined
  const [first] = call.arguments
  const key = keyedMutators.test(name) && first?.type !== 'SpreadElement' ? first : undefined
  if (receiver && canWrap(receiver)) return { kind: 'mutating', part: receiver, key }
  if (receiver === undefined && !hiddenWrites.test(name)) return undefined
  const chain = canWrap(call) ? undefined : ancestors.findLast(({ type }) => type === 'ChainExpression')
  return { kind: 'hiding', part: chain ?? call }
}

function getKey({ computed, property }: MemberExpression): AnyNode | string {
  if (property.type === 'PrivateIdentifier') return `#${property.name}`
  return !computed && property.type === 'Identifier' ? property.name : property
}

/** Parentheses around the start of an optional chain would stop it from short-circuiting. */
function canWrap(node: AnyNode): boolean {
  if (node.type === 'MemberExpression')
    return !node.optional && (node.object.type === 'Super' || canWrap(node.object))
  if (node.type === 'CallExpression') return !node.optional && canWrap(node.callee)
  return node.type !== 'Super'
}

/** Searching a function again for each assignment would take quadratic time. */
const localsByFunction = new WeakMap<AnyNode, Set<string>>()

/** The bundler renames variables that shadow others, so a name is enough to find the declaration. */
function isLocal({ name }: Identifier, ancestors: AnyNode[]): boolean {
  const owner = ancestors.findLast(({ type }) => type.includes('Function'))
  if (owner === undefined || !('params' in owner) || owner.async || owner.generator) return false
  const locals = localsByFunction.getOrInsertComputed(owner, () => {
    const patterns = [...owner.params]
    full(owner.body, (node) => {
      if (node.type === 'VariableDeclarator') patterns.push(node.id)
    })
    return new Set(patterns.flatMap((pattern) => (pattern.type === 'Identifier' ? pattern.name : [])))
  })
  return locals.has(name)
}
