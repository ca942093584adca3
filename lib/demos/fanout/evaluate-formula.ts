// The entry point of dist/evaluate-formula.js. mathjs's parser is slow to load, so quantity.ts imports it on demand.

import {
  addDependencies,
  ceilDependencies,
  create,
  divideDependencies,
  type FactoryFunctionMap,
  floorDependencies,
  type MathNode,
  multiplyDependencies,
  parseDependencies,
  powDependencies,
  roundDependencies,
  subtractDependencies,
  unaryMinusDependencies,
  unaryPlusDependencies,
} from 'mathjs/number'

// mathjs's rounding allows for floating-point error, so ceil(log(125, 5)) is 3.
const math = create({
  parseDependencies,
  addDependencies,
  subtractDependencies,
  multiplyDependencies,
  divideDependencies,
  powDependencies,
  unaryMinusDependencies,
  unaryPlusDependencies,
  ceilDependencies,
  floorDependencies,
  roundDependencies,
} as FactoryFunctionMap)

const { exp, log2, log10, sqrt, min, max } = Math
const { ceil, floor, round } = math
const log = (value: number, base = Math.E) => (base > 0 ? Math.log(value) / Math.log(base) : Number.NaN)
const builtIns = { ceil, floor, round, log, ln: log, log2, log10, exp, sqrt, min, max, e: Math.E }

/** The other functions take one argument, and would silently ignore a second. */
const maxArguments: Record<string, number> = {
  log: 2,
  ceil: 2,
  floor: 2,
  round: 2,
  min: Infinity,
  max: Infinity,
}

/** mathjs also parses assignments, ranges and function definitions, which could run forever. */
const arithmeticNodes = ['ConstantNode', 'SymbolNode', 'OperatorNode', 'ParenthesisNode', 'FunctionNode']

type FormulaResult = { kind: 'valid'; value: number } | { kind: 'invalid'; reason: string }

const malformed = { kind: 'invalid', reason: "It isn't a valid formula." } as const

/** The formula may use N, or n, if `nodes` is known. */
export function evaluateFormula(text: string, nodes: number | undefined): FormulaResult {
  const textError = findTextError(text)
  if (textError) return { kind: 'invalid', reason: textError }
  const scope = new Map<string, unknown>(Object.entries(builtIns))
  if (nodes !== undefined) scope.set('N', nodes).set('n', nodes)
  try {
    const formula = math.parse(text)
    const parts = formula.filter(() => true)
    if (parts.some(({ type }) => !arithmeticNodes.includes(type))) return malformed
    const unknown = parts.filter(math.isSymbolNode).find(({ name }) => !scope.has(name))
    if (unknown) return { kind: 'invalid', reason: `This formula can't use "${unknown.name}".` }
    const reason = parts.map((part) => findPartError(part, text)).find((error) => error !== undefined)
    if (reason) return { kind: 'invalid', reason }
    const value = formula.evaluate(scope)
    if (typeof value !== 'number') return malformed
    // Fifteen digits drop floating-point error, as in 0.07 * 100 = 7.000000000000001.
    return { kind: 'valid', value: Number(value.toPrecision(15)) }
  } catch {
    return malformed
  }
}

/** Finds the problems that the parsed formula would no longer show. */
function findTextError(text: string): string | undefined {
  // mathjs reads 100%-1% as a remainder, and 0.5+10% as 0.55. Its lookahead after a % also hides syntax errors, and
  // takes exponential time.
  if (text.includes('%')) return '% is ambiguous in a formula. Write 0.01 for 1%.'
  if (/\d,\d{3}(?!\d)/.test(text))
    return 'A comma before three digits is ambiguous. Write 1000 for 1,000, and min(5, 100) with a space.'
  // mathjs would drop the rest as a comment.
  return text.includes('#') ? malformed.reason : undefined
}

function findPartError(part: MathNode, text: string): string | undefined {
  if (math.isConstantNode(part) && !Number.isFinite(part.value)) return malformed.reason
  if (math.isFunctionNode(part) && part.args.length > (maxArguments[part.fn.name] ?? 1))
    return `${part.fn.name}() has too many arguments.`
  // ceil(2,5) would round 2 to five decimal places.
  const isRounding = math.isFunctionNode(part) && ['ceil', 'floor', 'round'].includes(part.fn.name)
  if (isRounding && part.args.length > 1 && /\d,\d/.test(text))
    return 'A comma between digits is ambiguous here. Write 2.5 for 2,5, or put a space after the comma.'
  return isAmbiguousProduct(part)
    ? 'A product without * is ambiguous after / or ^. Add * or parentheses.'
    : undefined
}

/** 1/2N could mean N/2 or 1/(2N), and e^-2N has two readings too. */
function isAmbiguousProduct(part: MathNode): boolean {
  if (!math.isOperatorNode(part)) return false
  const [left, right] = part.args
  if (part.op === '/') return math.isOperatorNode(right) && right.implicit
  return part.implicit && endsInDivisorOrExponent(left)
}

function endsInDivisorOrExponent(part: MathNode | undefined): boolean {
  return (
    math.isOperatorNode(part) && (['/', '^'].includes(part.op) || endsInDivisorOrExponent(part.args.at(-1)))
  )
}
