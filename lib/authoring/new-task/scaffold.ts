import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { solutionsFolder } from '../../course/track/solutions.ts'
import type { Task } from '../../course/track/task.ts'

/** Maps a new task's absolute paths to their contents. Empty in the published package, which omits the templates. */
export function buildTaskScaffold(
  root: string,
  task: Pick<Task, 'folder' | 'number' | 'title'>,
): Map<string, string> {
  const targets = [
    { template: path.join(root, 'exercises', 'template', 'task'), folder: task.folder },
    { template: path.join(root, 'solutions', 'template', 'task'), folder: solutionsFolder(task) },
  ]
  const files = targets
    .filter(({ template }) => existsSync(template))
    .flatMap(({ template, folder }) =>
      readdirSync(template, { recursive: true, withFileTypes: true })
        .filter((entry) => entry.isFile())
        .map((entry) => path.join(entry.parentPath, entry.name))
        .map((file): [string, string] => [
          path.join(folder, path.relative(template, file)),
          readFileSync(file, 'utf8').replaceAll('NUMBER', task.number).replaceAll('TITLE', task.title),
        ]),
    )
  return new Map(files)
}
