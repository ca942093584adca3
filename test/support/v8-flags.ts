import { jitFlags } from '../../lib/runtime/sandbox/jit-flags.ts'

/**
 * Tests keep every core busy, so V8's background threads take their CPU time from other tests. These flags cut the work
 * of the optimizing compiler and the garbage collector, and don't change what a program computes. The last one is
 * grading's: by default, V8 lets garbage grow to four times the live heap.
 */
export const v8Flags = [
  ...jitFlags,
  '--single-threaded-gc',
  '--min-semi-space-size=16',
  '--heap-growing-percent=50',
]
