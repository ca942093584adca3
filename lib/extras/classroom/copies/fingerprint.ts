import { WinnowFilter } from '@dodona/dolos-core'
import type { AnyNode } from 'acorn'
import type { Language } from '../../../common/language.ts'
import { parseBundle } from '../../../runtime/program/parse-bundle.ts'
import { listChildren } from '../../../runtime/program/syntax-tree.ts'
import { listGoSequences } from './go-tokens.ts'

/** About one statement. Shorter sequences appear in every program. */
const tokensPerFingerprint = 12

/**
 * Hashes every short sequence of tokens in a JavaScript or Go program. Names, constants, comments, layout and the order
 * of functions don't affect the result. Throws if acorn can't parse the JavaScript, or if it's nested too deeply.
 */
export function fingerprintCode(code: string, language: Language): Set<number> {
  const sequences = language === 'go' ? listGoSequences(code) : listTokenSequences(parseBundle(code))
  // A window of one keeps every hash, because these programs are too short to sample.
  const filter = new WinnowFilter(tokensPerFingerprint, 1)
  const fingerprints = sequences.flatMap((tokens) => filter.fingerprints(tokens))
  return new Set(fingerprints.map(({ hash }) => hash))
}

/** Each function or handler gets its own sequence, so that no fingerprint depends on its neighbors. */
function listTokenSequences(program: AnyNode): string[][] {
  const sequences: string[][] = []
  const addSequence = (node: AnyNode) => {
    const tokens: string[] = []
    sequences.push(tokens)
    addTokens(node, tokens)
  }
  const addTokens = (node: AnyNode, tokens: string[]) => {
    const token = toToken(node)
    if (token !== undefined) tokens.push(token)
    for (const child of listChildren(node, isOwnName)) {
      if (definesFunction(child)) addSequence(child)
      else addTokens(child, tokens)
    }
  }
  addSequence(program)
  return sequences
}

/** The name of a function or class doesn't count, because the bundler names the anonymous ones. */
const isOwnName = (field: string, { type }: AnyNode) => field === 'id' && type !== 'VariableDeclarator'

function definesFunction(node: AnyNode): boolean {
  switch (node.type) {
    case 'FunctionDeclaration':
    case 'ClassDeclaration':
    case 'MethodDefinition':
      return true
    case 'VariableDeclaration':
      return node.declarations.some(({ init }) => init && isFunctionExpression(init))
    case 'ExpressionStatement':
      return node.expression.type === 'CallExpression' && node.expression.arguments.some(isFunctionExpression)
    default:
      return false
  }
}

function isFunctionExpression({ type }: AnyNode): boolean {
  return type === 'ArrowFunctionExpression' || type === 'FunctionExpression' || type === 'ClassExpression'
}

/** Returns undefined for syntax that a formatter or the bundler may add or remove. */
function toToken(node: AnyNode): string | undefined {
  switch (node.type) {
    case 'Program':
    case 'BlockStatement':
    case 'EmptyStatement':
    case 'ExpressionStatement':
    case 'VariableDeclaration':
    case 'ExportDefaultDeclaration':
    case 'ExportNamedDeclaration':
      return undefined
    case 'ArrowFunctionExpression':
    case 'FunctionExpression':
    case 'FunctionDeclaration':
      return 'Function'
    // The bundler turns `class A {}` into `var A = class {}`.
    case 'ClassDeclaration':
      return 'ClassExpression'
    default:
      return 'operator' in node ? node.operator : node.type
  }
}
