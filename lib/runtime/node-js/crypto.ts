import { checkFunction, checkInteger, checkRange, createTypeError } from '../realm/node-errors.ts'
import { maxRandomValuesBytes } from '../realm/web-crypto.ts'
import { toBuffer, viewBytes } from './buffer.ts'
import { createHash } from './hash.ts'

type Callback<Result> = (error: null | undefined, result: Result) => void

const webcrypto = globalThis.crypto
const maxRandomBytes = 2 ** 31 - 1
const maxRandomRange = 2 ** 48 - 1

/** A subset of `node:crypto`, backed by the node's seeded RNG. */
export const crypto = { ...webcrypto, webcrypto, createHash, randomBytes, randomInt, randomFillSync }

function randomBytes(size: number, callback?: Callback<Buffer>): Buffer | undefined {
  checkRange('size', size, 0, maxRandomBytes)
  if (callback !== undefined) checkFunction('callback', callback)
  const bytes = randomFillSync(toBuffer(new Uint8Array(size)))
  return callback === undefined ? bytes : void queueMicrotask(() => callback(null, bytes))
}

function randomInt(...args: unknown[]): number | undefined {
  const hasMin = args[1] !== undefined && typeof args[1] !== 'function'
  const [min, max, callback] = (hasMin ? args : [0, ...args]) as [number, number, Callback<number>?]
  if (callback !== undefined) checkFunction('callback', callback)
  if (!Number.isSafeInteger(min)) throw createTypeError('min', 'a safe integer')
  if (!Number.isSafeInteger(max)) throw createTypeError('max', 'a safe integer')
  checkInteger('max', max, min + 1, min + maxRandomRange)
  const value = min + Math.floor(Math.random() * (max - min))
  return callback === undefined ? value : void queueMicrotask(() => callback(undefined, value))
}

/** `offset` and `size` count a typed array's elements. */
function randomFillSync<Target extends ArrayBuffer | ArrayBufferView>(
  target: Target,
  offset = 0,
  size?: number,
): Target {
  const bytes = target instanceof ArrayBuffer ? new Uint8Array(target) : viewBytes(target, 'buf')
  const { BYTES_PER_ELEMENT: width = 1 } = target as { BYTES_PER_ELEMENT?: number }
  const length = bytes.length / width
  checkRange('offset', offset, 0, length)
  const count = size === undefined ? length - offset : size
  checkRange('size', count, 0, length - offset)
  const range = bytes.subarray(offset * width, (offset + count) * width) as Uint8Array<ArrayBuffer>
  for (let start = 0; start < range.length; start += maxRandomValuesBytes)
    webcrypto.getRandomValues(range.subarray(start, start + maxRandomValuesBytes))
  return target
}
