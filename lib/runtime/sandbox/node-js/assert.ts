import { inspect } from './inspect.ts'

class AssertionError extends Error {
  override readonly name = 'AssertionError'
}

function check(condition: unknown, message: unknown, defaultMessage: string): void {
  if (condition) return
  throw message instanceof Error
    ? message
    : new AssertionError((message as string | undefined) ?? defaultMessage)
}

/** Approximates deep equality by comparing `inspect` output. */
const isDeepEqual = (actual: unknown, expected: unknown) =>
  inspect(actual, maxDepth) === inspect(expected, maxDepth)
const maxDepth = 100
const describeMismatch = (actual: unknown, expected: unknown) =>
  `expected ${inspect(expected)}, got ${inspect(actual)}`
const describeMatch = (actual: unknown) => `expected a value other than ${inspect(actual)}`

const ok = (value: unknown, message?: unknown) => check(value, message, `${inspect(value)} is not true`)
const equal = (actual: unknown, expected: unknown, message?: unknown) =>
  check(Object.is(actual, expected), message, describeMismatch(actual, expected))
const notEqual = (actual: unknown, expected: unknown, message?: unknown) =>
  check(!Object.is(actual, expected), message, describeMatch(actual))
const deepEqual = (actual: unknown, expected: unknown, message?: unknown) =>
  check(isDeepEqual(actual, expected), message, describeMismatch(actual, expected))
const notDeepEqual = (actual: unknown, expected: unknown, message?: unknown) =>
  check(!isDeepEqual(actual, expected), message, describeMatch(actual))

/** Node's `assert`, which is always strict here. */
export const assert = Object.assign((value: unknown, message?: unknown) => ok(value, message), {
  ok,
  equal,
  notEqual,
  deepEqual,
  notDeepEqual,
  AssertionError,
  strictEqual: equal,
  notStrictEqual: notEqual,
  deepStrictEqual: deepEqual,
  notDeepStrictEqual: notDeepEqual,
  fail: (message?: unknown) => check(false, message, 'failed'),
})
Object.assign(assert, { strict: assert })
