/**
 * Grading ends before most of V8's optimizations pay off. Inlining triples compile time, and Node.js 20 optimizes
 * functions that have barely run. Later versions reject `--interrupt-budget`.
 */
export const jitFlags = [
  '--no-turbo-inlining',
  ...(process.versions.v8.startsWith('11.3.') ? ['--interrupt-budget=600000'] : []),
]
