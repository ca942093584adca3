import { uniformFloat64 } from 'pure-rand/distribution/uniformFloat64'
import { xoroshiro128plusFromState } from 'pure-rand/generator/xoroshiro128plus'

/** Returns a uniform random number in [0, 1). */
export type Rng = () => number

/**
 * Creates an independent stream for each seed and name. Every node and link has its own stream, so removing
 * one during shrinking doesn't affect the others.
 */
export function createRng(seed: number, name: string): Rng {
  const generator = xoroshiro128plusFromState(hashToState(`${seed}/${name}`))
  return () => uniformFloat64(generator)
}

/**
 * Derives four 32-bit state words from two multiplicative hashes. Using 64 bits makes collisions unlikely. Any other hash
 * would change the run of every seed.
 */
function hashToState(text: string): number[] {
  let low = 0x811c9dc5
  let high = 0x1b873593
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index)
    low = Math.imul(low ^ code, 0x01000193)
    high = Math.imul(high ^ code, 0x85ebca77)
  }
  return [mix(low), mix(high), mix(low + 0x9e3779b9), mix(high + 0x9e3779b9)]
}

/** The MurmurHash3 finalizer. */
function mix(word: number): number {
  let mixed = word
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0x85ebca6b)
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35)
  return mixed ^ (mixed >>> 16)
}
