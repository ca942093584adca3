import { listGoModuleFiles } from '../../lib/course/workspace/go-module.ts'

/** A workspace's go.mod and go.sum, by their paths. */
export function readGoModule(): Record<string, string> {
  return Object.fromEntries(Object.entries(listGoModuleFiles('/')).map(([path, read]) => [path, read()]))
}
