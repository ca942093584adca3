import { expect, it } from 'vitest'
import { shortenJumps } from '../../../lib/runtime/build/go-jumps.ts'

type Code = number | Code[]

const flatten = (code: Code): number[] => (Array.isArray(code) ? code.flatMap(flatten) : [code])
const [block, loop, when, end] = [[0x02, 0x40], [0x03, 0x40], [0x04, 0x40], [0x0b]]
const jump = (index: number, label: Code) => [0x41, index, 0x21, 0, 0x0c, label]
/** Adds to local 1, which the function returns. */
const add = (amount: number) => [0x20, 1, 0x41, amount, 0x6a, 0x21, 1]
const isBelow = (limit: number) => [0x20, 1, 0x41, limit, 0x48]

/** A function as Go lays it out, with these three basic blocks. Its parameter is the index of the first one to run. */
function assemble(first: Code, second: Code, third: Code) {
  const table = [block, block, block, 0x20, 0, 0x0e, 2, 0, 1, 2]
  // Go copies its stack pointer to local 1, and leaves the outer block to switch goroutines.
  const prologue = [1, 1, 0x7f, 0x23, 0, 0x21, 1, block, loop]
  const body = flatten([prologue, table, end, first, end, second, end, third, end, end, 0x20, 1, end])
  const size = (length: number) => [(length & 0x7f) | 0x80, length >> 7]
  const sections = [
    [1, 6, 1, 0x60, 1, 0x7f, 1, 0x7f],
    [3, 2, 1, 0],
    [4, 4, 1, 0x70, 0, 1],
    [5, 3, 1, 0, 1],
    [6, 6, 1, 0x7f, 1, 0x41, 0, 0x0b],
    [7, 5, 1, 1, 'f'.charCodeAt(0), 0, 0],
    [10, size(body.length + 3), 1, size(body.length), body],
  ]
  return Uint8Array.from(flatten([0, 0x61, 0x73, 0x6d, 1, 0, 0, 0, sections]))
}

function shorten(wasm: Uint8Array) {
  shortenJumps(wasm)
  return wasm
}

const { Instance, Module, validate } = Reflect.get(globalThis, 'WebAssembly')
const run = (wasm: Uint8Array, index: number) => new Instance(new Module(wasm)).exports.f(index)

it('makes a forward jump leave its block, and a resumed function still starts where it should', () => {
  const wasm = shorten(assemble([add(1), jump(2, 2)], add(2), add(4)))
  expect(wasm).toEqual(assemble([add(1), jump(2, 1)], add(2), add(4)))
  expect([0, 1, 2].map((index) => run(wasm, index))).toEqual([5, 6, 4])
})

it('keeps a backward jump, although an `if` is open at the depth of its target', () => {
  const counter = () => assemble(add(1), [add(2), isBelow(9), when, jump(1, 2), end], add(10))
  expect(shorten(counter())).toEqual(counter())
  expect(run(shorten(counter()), 0)).toBe(19)
})

it('pads a label that gets shorter', () => {
  const nest = (...label: number[]) => [Array(126).fill(block), jump(2, label), Array(126).fill(end)]
  const wasm = shorten(assemble(nest(0x80, 1), add(2), add(4)))
  expect(wasm).toEqual(assemble(nest(0xff, 0), add(2), add(4)))
  expect(run(wasm, 0)).toBe(4)
})

const zero = [0x41, 0]

it.each([
  ['f32.const', [0x43, 0, 0, 0, 0x0b, 0x1a]],
  ['f64.const', [0x44, Array(7).fill(0), 0x0b, 0x1a]],
  ['i64.const', [0x42, 0x80, 0x0b, 0x1a]],
  ['i32.store', [zero, zero, 0x36, 2, 0x0b]],
  ['call_indirect', [zero, zero, 0x11, 0, 0, 0x1a]],
  ['memory.copy', [zero, zero, zero, 0xfc, 0x0a, 0, 0]],
  ['memory.fill', [zero, zero, zero, 0xfc, 0x0b, 0]],
])('finds a jump after %s', (_, code) => {
  const wasm = shorten(assemble([code, jump(2, 2)], add(2), add(4)))
  expect(validate(wasm)).toBe(true)
  expect(wasm).toEqual(assemble([code, jump(2, 1)], add(2), add(4)))
})

it.each([
  ['a float', [0x44, jump(2, 2), 0, 0, 0x1a]],
  ['an instruction that it does not know', [0xfd, 0x0c, jump(2, 2), Array(10).fill(0), 0x1a]],
  ['a branch to another label', jump(1, 1)],
])("doesn't mistake %s for a jump", (_, code) => {
  const wasm = shorten(assemble(code, add(2), add(4)))
  expect(validate(wasm)).toBe(true)
  expect(wasm).toEqual(assemble(code, add(2), add(4)))
})
