import { existsSync } from 'node:fs'
import path from 'node:path'
import { solutionFile } from '../../course/track/solutions.ts'
import { readStub } from '../../course/track/stubs.ts'
import type { Task } from '../../course/track/task.ts'
import { formatHintTitle, readTaskHints, readTaskText } from '../../course/track/task-text.ts'
import type { Grader } from '../../rules/grader/grader.ts'
import { lintHints } from './lint-hints.ts'

const typeScriptListing = /^```(ts|js)\b/m

/** Lists what a task still lacks for a Go learner. Leaves out faults that its hints have in both languages. */
export function lintGo(root: string, task: Task, { checks, contract }: Grader): string[] {
  const stubFile = path.join(task.folder, 'stub.go')
  const missing = [stubFile, solutionFile(task, 'go')].filter((file) => !existsSync(file))
  const unhandled = missing.includes(stubFile)
    ? []
    : Object.keys(contract).filter((type) => !readStub(task, 'go').includes(`n.Handle("${type}", s.`))
  const hints = readTaskHints(task)
  const goHints = readTaskHints(task, 'go')
  const untranslated = hints.filter(({ id, text }) => {
    const inGo = goHints.find((hint) => hint.id === id)?.text
    if (inGo === undefined || typeScriptListing.test(inGo)) return true
    return typeScriptListing.test(text) && !inGo.includes('```go')
  })
  const sharedFaults = lintHints(hints, checks)
  return [
    ...missing.map((file) => `Write ${path.relative(root, file)}.`),
    ...unhandled.map((type) => `stub.go needs a method for "${type}". Register it with n.Handle in main.`),
    typeScriptListing.test(readTaskText(task, 'go')) &&
      'README.md shows a Go learner TypeScript. Put each listing under "<!-- ts -->", and its Go under "<!-- go -->".',
    ...untranslated.map(
      (hint) => `"${formatHintTitle(hint)}" in hints.md needs a Go version, under "<!-- go -->".`,
    ),
    ...lintHints(goHints, checks)
      .filter((fault) => !sharedFaults.includes(fault))
      .map((fault) => `In Go: ${fault}`),
  ].filter((warning) => warning !== false)
}
