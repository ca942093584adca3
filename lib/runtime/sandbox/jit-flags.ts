/**
 * Grading ends before most of V8's optimizations pay off. Inlining triples compile time, unless it's limited
 * and loops aren't duplicated.
 */
const cheapCompilation = ['--max-inlined-bytecode-size-cumulative=250', '--no-turbo-loop-peeling']

/** For the process that checks the runs. Node.js 20 optimizes checks that have barely run, and later versions reject the flag. */
export const jitFlags = [
  ...cheapCompilation,
  ...(process.versions.v8.startsWith('11.3.') ? ['--interrupt-budget=600000'] : []),
]

/**
 * A runner stays in a few hot functions, so it shouldn't delay optimizing them. These belong on a command line: V8 aborts
 * if the last limit shrinks while it's optimizing a function in the background.
 */
export const runnerJitFlags = [...cheapCompilation, '--max-inlined-bytecode-size=80']
