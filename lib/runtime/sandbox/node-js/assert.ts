import type { Inspector } from '../console/inspector.ts'

class AssertionError extends Error {
  override readonly name = 'AssertionError'
}

function check(condition: unknown, message: unknown, describe: () => string): void {
  if (condition) return
  throw message instanceof Error ? message : new AssertionError((message as string | undefined) ?? describe())
}

const showEverything = { depth: null, maxArrayLength: null, maxStringLength: null, sorted: true }

/** Node's `assert`, which is always strict here. */
export function createAssert(getInspector: () => Inspector): object {
  const inspect = (value: unknown, options = {}) => getInspector().inspect(value, options)
  /** Approximates deep equality by comparing `inspect` output. */
  const isDeepEqual = (actual: unknown, expected: unknown) =>
    inspect(actual, showEverything) === inspect(expected, showEverything)
  const expectSame =
    (isSame: typeof isDeepEqual) => (actual: unknown, expected: unknown, message?: unknown) =>
      check(isSame(actual, expected), message, () => `expected ${inspect(expected)}, got ${inspect(actual)}`)
  const expectDifferent =
    (isSame: typeof isDeepEqual) => (actual: unknown, expected: unknown, message?: unknown) =>
      check(!isSame(actual, expected), message, () => `expected a value other than ${inspect(actual)}`)
  const assert = (value: unknown, message?: unknown) =>
    check(value, message, () => `${inspect(value)} is not true`)
  return Object.assign(assert, {
    ok: assert,
    strict: assert,
    equal: expectSame(Object.is),
    strictEqual: expectSame(Object.is),
    notEqual: expectDifferent(Object.is),
    notStrictEqual: expectDifferent(Object.is),
    deepEqual: expectSame(isDeepEqual),
    deepStrictEqual: expectSame(isDeepEqual),
    notDeepEqual: expectDifferent(isDeepEqual),
    notDeepStrictEqual: expectDifferent(isDeepEqual),
    AssertionError,
    fail: (message?: unknown) => check(false, message, () => 'failed'),
  })
}
