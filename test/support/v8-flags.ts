import { jitFlags } from '../../lib/runtime/sandbox/jit-flags.ts'

/**
 * Tests keep every core busy, so V8's background threads take their CPU time from other tests. These flags cut the work
 * of the optimizing compiler and the garbage collector, and don't change what a program computes.
 */
export const v8Flags = [...jitFlags, '--single-threaded-gc', '--min-semi-space-size=16']
