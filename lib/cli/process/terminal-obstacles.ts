/** A reason why the terminal UI can't draw or read keys. */
export type TerminalObstacle = 'stdin' | 'stdout' | 'CI' | 'CONTINUOUS_INTEGRATION' | 'TERM'

export function findTerminalObstacles(
  env: NodeJS.ProcessEnv,
  isTty: { stdin: boolean; stdout: boolean },
): TerminalObstacle[] {
  const streams = (['stdin', 'stdout'] as const).filter((stream) => !isTty[stream])
  // Ink draws only the final frame in CI. This is its own rule, by which even an empty variable counts.
  const variables = (['CI', 'CONTINUOUS_INTEGRATION'] as const).filter(
    (name) => ![undefined, '0', 'false'].includes(env[name]),
  )
  return [...streams, ...variables, ...(env.TERM === 'dumb' ? (['TERM'] as const) : [])]
}

const useTerminal = 'run the command in a terminal without pipes or redirection'

const descriptions: Record<TerminalObstacle, { cause: string; fix: string }> = {
  stdin: { cause: "standard input isn't a terminal", fix: useTerminal },
  stdout: { cause: "standard output isn't a terminal", fix: useTerminal },
  CI: { cause: 'the environment variable CI is set', fix: 'unset CI' },
  CONTINUOUS_INTEGRATION: {
    cause: 'the environment variable CONTINUOUS_INTEGRATION is set',
    fix: 'unset CONTINUOUS_INTEGRATION',
  },
  TERM: { cause: 'TERM is "dumb"', fix: 'use a terminal that can move the cursor' },
}

/** Returns the text that follows a colon: every cause, then a sentence with every fix. */
export function describeTerminalObstacles(obstacles: TerminalObstacle[]): string {
  const list = (part: 'cause' | 'fix') =>
    [...new Set(obstacles.map((obstacle) => descriptions[obstacle][part]))].join(', and ')
  return `${list('cause')}. To fix that, ${list('fix')}.`
}
