/** Returns the best wall time in milliseconds, which is the sample least affected by noise. */
export async function bestWallTime(rounds: number, action: () => unknown): Promise<number> {
  let best = Number.POSITIVE_INFINITY
  for (let run = 0; run < rounds; run++) {
    const startedAt = performance.now()
    await action()
    best = Math.min(best, performance.now() - startedAt)
  }
  return best
}

/** Returns each action's best CPU time in milliseconds. Interleaves them so that machine load affects all equally. */
export function bestCpuTimes(rounds: number, actions: readonly (() => void)[]): number[] {
  const best = actions.map(() => Number.POSITIVE_INFINITY)
  for (let round = 0; round < rounds; round++) {
    actions.forEach((action, index) => {
      const before = process.cpuUsage()
      action()
      const { user, system } = process.cpuUsage(before)
      best[index] = Math.min(best[index] ?? 0, (user + system) / 1000)
    })
  }
  return best
}

export function print(name: string, value: string, ratio = ''): void {
  console.log(`${name.padEnd(52)}${value.padStart(18)}  ${ratio}`)
}

export const formatMs = (ms: number) => `${ms.toFixed(0)} ms`
export const formatTarget = (isMet: boolean, target: string) =>
  `${isMet ? 'ok' : 'MISSED'} (target ${target})`

export function quantile(values: number[], fraction: number): number {
  return values.toSorted((a, b) => a - b)[Math.ceil(fraction * values.length) - 1] ?? Number.NaN
}
