import { describe, expect, it } from 'vitest'
import { isCommandLayer, readSources, stripComments } from './sources.ts'

/** Only bin/ and the command layer may use these directly. Other code receives them as dependencies. */
const forbidden: { [effect: string]: RegExp } = {
  console: /\bconsole\./,
  exit: /\bprocess\.(exit|exitCode|abort)\b/,
  clock: /\bDate\.now\b|\bnew Date\(\)|\bperformance\.now\b|\bprocess\.hrtime\b/,
  randomness: /\bMath\.random\b|\brandom(UUID|Bytes|Int)\b|\bgetRandomValues\b/,
}

const exceptions = [
  {
    path: 'lib/course/workspace/user-files.ts',
    effect: 'randomness',
    reason: 'temporary file names must be unpredictable',
  },
  ...['console', 'exit'].map((effect) => ({
    path: 'lib/course/workspace/link-package.ts',
    effect,
    reason: 'it holds the source text of a process entry point',
  })),
  { path: 'lib/runtime/runner/main.ts', effect: 'exit', reason: 'it is a process entry point' },
  { path: 'lib/runtime/runner/main.ts', effect: 'clock', reason: 'heartbeats use real time' },
  { path: 'lib/course/installation/build-guard.ts', effect: 'clock', reason: 'files have real times' },
  { path: 'lib/runtime/inspector/main.ts', effect: 'exit', reason: 'it is a process entry point' },
  { path: 'lib/runtime/inspector/main.ts', effect: 'console', reason: 'it logs to the debugger' },
  { path: 'lib/runtime/realm/', effect: 'randomness', reason: 'it seeds Math.random' },
  { path: 'lib/runtime/realm/nanosecond-clock.ts', effect: 'clock', reason: 'it reads the simulated one' },
  ...['clock', 'randomness'].map((effect) => ({
    path: 'lib/runtime/go/',
    effect,
    reason: 'it runs in a realm, where both are simulated',
  })),
  ...['exit', 'clock', 'randomness'].map((effect) => ({
    path: 'lib/runtime/node-js/',
    effect,
    reason: 'it provides simulated versions of the Node.js APIs',
  })),
]

const sources = readSources('lib', 'exercises').filter(
  ({ path }) => !isCommandLayer(path) && !path.endsWith('.d.ts') && !path.endsWith('/stub.ts'),
)

describe('side effects outside the CLI', () => {
  it.each(Object.entries(forbidden))('forbids %s', (effect, pattern) => {
    const violations = sources
      .filter(
        ({ path }) => !exceptions.some((entry) => entry.effect === effect && path.startsWith(entry.path)),
      )
      .flatMap(({ path, text }) =>
        stripComments(text)
          // Messages may mention these APIs.
          .replace(/'(?:\\.|[^'\\\n])*'/g, '')
          .split('\n')
          .flatMap((line, index) => (pattern.test(line) ? [`${path}:${index + 1}: ${line.trim()}`] : [])),
      )
    expect(violations).toEqual([])
  })

  it.each(exceptions)('allows $effect in $path because $reason', ({ path, effect }) => {
    const users = sources.filter((source) => source.path.startsWith(path))
    expect(users.some(({ text }) => forbidden[effect]?.test(stripComments(text)))).toBe(true)
  })
})
