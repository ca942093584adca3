// The entry point of dist/evaluate-formula.js. mathjs's parser is slow to load, so quantity.ts imports it on demand.

import {
  addDependencies,
  ceilDependencies,
  create,
  divideDependencies,
  type FactoryFunctionMap,
  floorDependencies,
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
const log = (value: number, base = Math.E) => Math.log(value) / Math.log(base)
const builtIns = { ceil, floor, round, log, ln: log, log2, log10, exp, sqrt, min, max, e: Math.E }

/** mathjs also parses assignments, ranges and function definitions, which could run forever. */
const arithmeticNodes = ['ConstantNode', 'SymbolNode', 'OperatorNode', 'ParenthesisNode', 'FunctionNode']

type FormulaResult = { kind: 'valid'; value: number } | { kind: 'invalid'; reason: string }

const malformed = { kind: 'invalid', reason: "It isn't a valid formula." } as const

/** The formula may use N, or n, if `nodes` is known. */
export function evaluateFormula(text: string, nodes: number | undefined): FormulaResult {
  const scope = new Map<string, unknown>(Object.entries(builtIns))
  if (nodes !== undefined) scope.set('N', nodes).set('n', nodes)
  try {
    const formula = math.parse(text)
    const parts = formula.filter(() => true)
    if (parts.some(({ type }) => !arithmeticNodes.includes(type))) return malformed
    const unknown = parts.filter(math.isSymbolNode).find(({ name }) => !scope.has(name))
    if (unknown) return { kind: 'invalid', reason: `This formula can't use "${unknown.name}".` }
    const value = formula.evaluate(scope)
    if (typeof value !== 'number') return malformed
    // Fifteen digits drop floating-point error, as in 0.07 * 100 = 7.000000000000001.
    return { kind: 'valid', value: Number(value.toPrecision(15)) }
  } catch {
    return malformed
  }
}
