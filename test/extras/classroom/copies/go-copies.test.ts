import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { loadKeyMistakes, repairedFile } from '../../../../lib/course/study/key-mistakes.ts'
import { allTasks, loadTrack } from '../../../../lib/course/track/load.ts'
import { requireTask } from '../../../../lib/course/track/resolve-task.ts'
import { findPackageRoot } from '../../../../lib/course/track/root.ts'
import { solutionFile } from '../../../../lib/course/track/solutions.ts'
import { readStub } from '../../../../lib/course/track/stubs.ts'
import type { Task } from '../../../../lib/course/track/task.ts'
import { readTaskHints } from '../../../../lib/course/track/task-text.ts'
import { findShippedMatch } from '../../../../lib/extras/classroom/copies/find-match.ts'
import { readShippedIndex } from '../../../../lib/extras/classroom/copies/shipped-index.ts'
import { shippedMatchSchema } from '../../../../lib/extras/classroom/copies/shipped-match.ts'
import type { Bundle } from '../../../../lib/runtime/program/bundle.ts'
import { pasteGo } from '../../../support/paste-go.ts'

const root = findPackageRoot()
const index = readShippedIndex(root)
const track = loadTrack()
const tasks = allTasks(track)

/** Only a bundle's sources are compared, so this skips the build. Returns the matching file's absolute path. */
function findMatch(files: string[], task: Task) {
  const bundle = { kind: 'go', file: 'main.go', sources: files.map((text) => ({ text })) } as Bundle
  const match = findShippedMatch(bundle, task, index)
  // `class` rejects a worker's reply that doesn't fit the schema.
  return match && path.join(root, shippedMatchSchema.parse(match).file)
}

const splitFunctions = (source: string) => source.split(/^(?=func )/m)

const renameAndReformat = (source: string) =>
  source
    .replace(/(^|\s)\/\/ .*/g, '')
    .replace(/\b(s|n|msg|req|err|mu|server|handle\w+)\b/g, 'my_$1')
    .replace(/(?<=\w\()(?=\w)/g, '\n/* ( */')
    .replace(/,\n\s*\}/g, '}')
    .replaceAll('\n', '\r\n')

const disguises: Record<string, (source: string) => string[]> = {
  none: (source) => [source],
  renameAndReformat: (source) => [renameAndReformat(source)],
  'a file for each function, in reverse order': (source) =>
    splitFunctions(source)
      .toReversed()
      .map((text) => `package main\n\n${text}`),
}

function expectCopiesFlagged(file: string, task: Task) {
  for (const [name, disguise] of Object.entries(disguises))
    expect(findMatch(disguise(readFileSync(file, 'utf8')), task), name).toBe(file)
}

/** These solutions add only a few lines to the stub and the hints, so a copy looks like honest work. */
const exemptTasks = ['0.1']

it.for(tasks.filter(({ number }) => !exemptTasks.includes(number)))('flags copies of $number in Go', (task) =>
  expectCopiesFlagged(solutionFile(task, 'go'), task),
)

it.for(loadKeyMistakes(root, track))(
  'flags copies of the repair of $slug',
  ({ tasks: [number = ''], repair }) => {
    const task = requireTask(track, number, root)
    expectCopiesFlagged(repairedFile(task, repair, 'go'), task)
  },
)

it.for(tasks)("doesn't flag the stub of $number, with or without the code in its hints", (task) => {
  const stub = readStub(task, 'go')
  const listings = readTaskHints(task, 'go').flatMap(
    ({ text }) => text.match(/(?<=^```go\n).*?(?=^```)/gms) ?? [],
  )
  expect(findMatch([stub], task)).toBeUndefined()
  expect(findMatch([pasteGo(stub, listings)], task)).toBeUndefined()
})
