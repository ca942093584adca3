import { join } from 'node:path'
import { expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { isOutdatedStub, isUntouchedStub, readHistory, readStub } from '../../../lib/course/track/stubs.ts'
import type { Grader } from '../../../lib/rules/grader/grader.ts'

const stubs = await Promise.all(
  allTasks(loadTrack()).map(async (task) => {
    const grader: Grader = (await import(join(task.folder, 'grader', 'grader.ts'))).default
    return { task, grader, text: readStub(task, 'go') }
  }),
)

it('has each stub.go in its history (`npm run stubs` updates that)', async () => {
  const history = stubs.map(({ task, text }) => [
    task.number,
    [...new Set([...readHistory(task, 'go'), text])],
  ])
  await expect(`${JSON.stringify(Object.fromEntries(history), null, 2)}\n`).toMatchFileSnapshot(
    '../../../exercises/go/stub-history.json',
  )
})

it("has a handler for each of the task's requests", () => {
  for (const { grader, text } of stubs)
    for (const type of Object.keys(grader.contract)) expect(text).toContain(`n.Handle("${type}"`)
})

const recorded = stubs.flatMap(({ task }) => readHistory(task, 'go').map((text) => ({ task, text })))

it.each<[string, (text: string) => string]>([
  ['no change', (text) => text],
  ['a byte order mark and CRLF', (text) => `\ufeff${text.replaceAll('\n', '\r\n')}`],
  ['spaces for tabs, and no final newline', (text) => text.replaceAll('\t', '    ').trimEnd()],
  ['one sorted group of imports', (text) => text.replace(/(\t"log"\n[^)]*)\n(\tmaelstrom .*\n)/, '$2$1')],
  ['one argument per line', (text) => text.replace(/(maelstrom\.NotSupported,\n.*)\)/g, '\n$1,\n)')],
])('recognizes every recorded stub after %s', (_, save) => {
  for (const { task, text } of recorded) {
    expect(isUntouchedStub(save(text), task)).toBe(true)
    expect(isUntouchedStub(save(text))).toBe(true)
    expect(isOutdatedStub(save(text), task)).toBe(text !== readStub(task, 'go'))
  }
})

it.each([
  ['func main', 'var count int\n$&'],
  ['func main', '// Ask about this.\n$&'],
  ['\t"log"', '$&\n\t"sync"'],
  ['Task ', 'Task 1'],
])('takes replacing %j with %j for an edit', (pattern, replacement) => {
  for (const { task, text } of recorded) {
    const edited = text.replace(pattern, replacement)
    expect(isUntouchedStub(edited, task)).toBe(false)
    expect(isUntouchedStub(edited)).toBe(false)
    expect(isOutdatedStub(edited, task)).toBe(false)
  }
})
