// Grading ends before most of V8's optimizations pay off. Inlining triples compile time, unless it's limited and loops
// aren't duplicated.

/** For the process that checks the runs. Its time is spread over many functions. */
export const jitFlags = ['--max-inlined-bytecode-size-cumulative=60', '--no-turbo-loop-peeling']

/** A runner stays in a few hot functions, which are worth optimizing sooner and more. */
export const runnerJitFlags = [
  '--max-inlined-bytecode-size-cumulative=250',
  '--no-turbo-loop-peeling',
  // Only for a command line: V8 aborts if this limit shrinks while it's optimizing a function in the background.
  '--max-inlined-bytecode-size=80',
  // For Go. Most functions don't run long enough to repay an earlier optimization.
  '--wasm-tiering-budget=40000000',
]
