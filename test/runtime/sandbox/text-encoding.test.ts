import fc from 'fast-check'
import { expect, it } from 'vitest'
import { Utf8Decoder, Utf8Encoder } from '../../../lib/runtime/realm/text-encoding.ts'

const encoder = new Utf8Encoder()
const decoder = new Utf8Decoder()

/** Arbitrary UTF-16, including lone surrogates. */
const text = fc
  .array(fc.oneof(fc.nat(0x7f), fc.nat(0xffff), fc.integer({ min: 0xd800, max: 0xdfff })))
  .map((codes) => String.fromCharCode(...codes))

/** Biased toward UTF-8 lead and continuation bytes. */
const bytes = fc
  .array(fc.oneof(fc.constantFrom(0xc3, 0xe0, 0xe2, 0xed, 0xf0, 0xf4, 0x80, 0x90, 0xa0, 0xbf), fc.nat(0xff)))
  .map((list) => new Uint8Array(list))

it('encodes like the native TextEncoder', () => {
  fc.assert(
    fc.property(text, (input) => {
      expect(encoder.encode(input)).toEqual(new TextEncoder().encode(input))
    }),
  )
})

it('decodes arbitrary bytes like the native TextDecoder', () => {
  fc.assert(
    fc.property(bytes, (input) => {
      expect(decoder.decode(input)).toBe(new TextDecoder().decode(input))
    }),
    { numRuns: 2000 },
  )
})

it('strips a byte order mark', () => {
  expect(decoder.decode(new Uint8Array([0xef, 0xbb, 0xbf, 0x41]))).toBe('A')
})

it('treats a missing argument as empty input', () => {
  expect([encoder.encode(), decoder.decode()]).toEqual([new Uint8Array(), ''])
})

it('decodes an ArrayBuffer or a DataView', () => {
  const { buffer } = new Uint8Array([0x41, 0x42, 0x43])
  expect(decoder.decode(buffer)).toBe('ABC')
  expect(decoder.decode(new DataView(buffer, 1, 2))).toBe('BC')
})
