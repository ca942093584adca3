import { inspect } from './inspect.ts'

class AssertionError extends Error {
  override readonly name = 'AssertionError'
}

function check(holds: unknown, message: unknown, otherwise: string): void {
  if (holds) return
  throw message instanceof Error ? message : new AssertionError((message as string | undefined) ?? otherwise)
}

/** Equal in depth is what looks the same. */
const isLike = (one: unknown, other: unknown) => inspect(one, depth) === inspect(other, depth)
const depth = 100
const differ = (one: unknown, other: unknown) => `${inspect(one)} is not ${inspect(other)}`
const agree = (one: unknown) => `it is ${inspect(one)}`

const ok = (value: unknown, message?: unknown) => check(value, message, `${inspect(value)} is not true`)
const equal = (one: unknown, other: unknown, message?: unknown) =>
  check(Object.is(one, other), message, differ(one, other))
const notEqual = (one: unknown, other: unknown, message?: unknown) =>
  check(!Object.is(one, other), message, agree(one))
const deepEqual = (one: unknown, other: unknown, message?: unknown) =>
  check(isLike(one, other), message, differ(one, other))
const notDeepEqual = (one: unknown, other: unknown, message?: unknown) =>
  check(!isLike(one, other), message, agree(one))

/** Node's `assert`, which is always strict here. */
export const assert = Object.assign((value: unknown, message?: unknown) => ok(value, message), {
  ...{ ok, equal, notEqual, deepEqual, notDeepEqual, AssertionError },
  ...{ strictEqual: equal, notStrictEqual: notEqual },
  ...{ deepStrictEqual: deepEqual, notDeepStrictEqual: notDeepEqual },
  fail: (message?: unknown) => check(false, message, 'failed'),
})
Object.assign(assert, { strict: assert })
