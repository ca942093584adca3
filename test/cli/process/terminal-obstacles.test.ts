import { expect, it } from 'vitest'
import { findTerminalObstacles } from '../../../lib/cli/process/terminal-obstacles.ts'

it.for([
  [{ CI: 'false', CONTINUOUS_INTEGRATION: '0' }, true, true, []],
  [{}, false, true, ['stdin']],
  [{ CI: '', TERM: 'dumb' }, true, false, ['stdout', 'CI', 'TERM']],
] as const)(
  'finds every obstacle with %j, if stdin is a terminal (%s) and stdout is (%s)',
  ([env, stdin, stdout, expected]) => {
    expect(findTerminalObstacles(env, { stdin, stdout })).toEqual(expected)
  },
)
