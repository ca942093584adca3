import type { Plan } from '../simulator/trace/plan.ts'

/** Together with the program, this is enough to reproduce a run. */
export type RunId = {
  task: string
  scenario: string
  seed: number
  shrunk?: boolean
}

export function runIdForPlan(task: string, { scenario, seed, shrunkFrom }: Plan): string {
  return formatRunId({ task, scenario, seed, shrunk: shrunkFrom !== undefined })
}

/** "1.1-ring-of-6-s3". Safe to use as a file name or shell argument. */
export function formatRunId({ task, scenario, seed, shrunk = false }: RunId): string {
  return `${task}-${scenario}-s${seed}${shrunk ? '-min' : ''}`
}

export function parseRunId(id: string): RunId | undefined {
  const match = /^(\d+\.\d+)-([a-z0-9-]+)-s(\d+)(-min)?$/.exec(id)
  const [, task, scenario, seed, min] = match ?? []
  if (task === undefined || scenario === undefined || !Number.isSafeInteger(Number(seed))) return undefined
  return { task, scenario, seed: Number(seed), shrunk: min !== undefined }
}
