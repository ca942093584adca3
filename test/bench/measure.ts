export function print(name: string, value: string, ratio = ''): void {
  console.log(`${name.padEnd(52)}${value.padStart(18)}  ${ratio}`)
}

export const formatMs = (ms: number) => `${ms.toFixed(0)} ms`
export const formatSeconds = (ms: number) => `${(ms / 1000).toFixed(1)} s`
export const formatTarget = (isMet: boolean, target: string) =>
  `${isMet ? 'ok' : 'MISSED'} (target ${target})`

export function quantile(values: number[], fraction: number): number {
  return values.toSorted((a, b) => a - b)[Math.ceil(fraction * values.length) - 1] ?? Number.NaN
}
