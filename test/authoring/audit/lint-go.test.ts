import { rmSync } from 'node:fs'
import { join, relative } from 'node:path'
import { expect, it } from 'vitest'
import { lintGo } from '../../../lib/authoring/audit/lint-go.ts'
import { buildTaskScaffold } from '../../../lib/authoring/new-task/scaffold.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import type { Task } from '../../../lib/course/track/task.ts'
import type { Grader } from '../../../lib/rules/grader/grader.ts'
import { createTempDir } from '../../cli/workbench.ts'

const grader = { contract: { hello: {} }, checks: [{ id: 'own-id' }] } as unknown as Grader

/** Lints a new task after one edit of the file `name`. Without an edit, that file is deleted. */
function lintScaffold(name: string, edit?: (text: string) => string) {
  const folder = 'exercises/1-part/1-task'
  const repository = findPackageRoot()
  const header = { number: '1.1', title: 'Task', limits: [] }
  const files = [...buildTaskScaffold(repository, { ...header, folder: join(repository, folder) })].map(
    ([file, text]) => [relative(repository, file), edit && file.endsWith(name) ? edit(text) : text] as const,
  )
  const root = createTempDir(Object.fromEntries(files))
  for (const [file] of files) if (!edit && file.endsWith(name)) rmSync(join(root, file))
  return lintGo(root, { ...header, folder: join(root, folder) } as unknown as Task, grader)
}

it('accepts the scaffold', () => {
  expect(lintScaffold('hints.md', (text) => text)).toEqual([])
})

it.each(['stub.go', 'solution.go'])('asks for a missing %s', (name) => {
  expect(lintScaffold(name)).toEqual([expect.stringContaining(name)])
})

it.each<[string, string, string | RegExp, string, string]>([
  ['a request without a handler', 'stub.go', '"hello"', '"other"', '"hello"'],
  ['TypeScript in the lesson', 'README.md', '```json5', '```ts', 'README.md'],
  ['TypeScript in a Go hint', 'hints.md', '```go', '```ts', '(code)'],
  ['a Go hint without its code', 'hints.md', /```go.*```/s, 'Reply.', '(code)'],
  ['a hint that Go lacks', 'hints.md', /$/, '<!-- ts -->\n## More\n### Nudge\nWhy?\n<!-- end -->', 'More'],
  ['code in a Go nudge', 'hints.md', 'Start with `handleHello`.', '```go\n```\n', 'In Go: "Getting'],
])('reports %s', (_, name, pattern, replacement, warning) => {
  expect(lintScaffold(name, (text) => text.replace(pattern, replacement))).toEqual([
    expect.stringContaining(warning),
  ])
})

it('leaves a fault of both languages to the other rules', () => {
  expect(lintScaffold('hints.md', (text) => text.replace('own-id', 'other'))).toEqual([])
})
