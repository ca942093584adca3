import { readExerciseFile } from '../../lib/course/track/root.ts'
import { listGoModuleFiles } from '../../lib/course/workspace/go-module.ts'

/** A workspace's go.mod and go.sum, by their paths. */
export function readGoModule(): Record<string, string> {
  return Object.fromEntries(Object.entries(listGoModuleFiles('/')).map(([path, read]) => [path, read()]))
}

/** A module with the Maelstrom library and these files. */
export function addGoModule(files: Record<string, string>): Record<string, string> {
  return { 'go.mod': readExerciseFile('go/go.mod'), 'go.sum': readExerciseFile('go/go.sum'), ...files }
}

/** The number of the line that ends with this comment. */
export function findCommentedLine(source: string, comment: string): number {
  const index = source.split('\n').findIndex((line) => line.endsWith(`// ${comment}`))
  if (index === -1) throw new Error(`No line ends with "// ${comment}".`)
  return index + 1
}
