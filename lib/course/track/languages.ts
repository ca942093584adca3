import { basename } from 'node:path'
import type { Task } from './task.ts'

/** The Go module in a workspace. Learners often have a `go` folder of their own, which a new go.mod would break. */
export const goModuleFolder = 'go-tasks'

/** Each Go program needs a folder of its own, such as `1.5-partition-healing`. */
export function getGoFolderName({ number, folder }: Task): string {
  return `${number}-${basename(folder).replace(/^\d+-/, '')}`
}
