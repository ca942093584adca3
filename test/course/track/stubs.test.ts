import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { format, type Options } from 'prettier'
import { expect, it } from 'vitest'
import { allTasks } from '../../../lib/course/track/load.ts'
import {
  isOutdatedStub,
  isUntouchedStub,
  listStubVersions,
  readStub,
} from '../../../lib/course/track/stubs.ts'
import { createTempDir, track } from '../../cli/workbench.ts'
import { formatWithBiome } from '../../support/biome.ts'

const tasks = allTasks(track)
const stubs = tasks.flatMap((task) =>
  listStubVersions(task, 'ts').map((text, version) => ({ task, text, file: `${task.number}-${version}.ts` })),
)

function expectSameStub(formatted: string, { task, text }: (typeof stubs)[number]): void {
  expect(formatted).not.toBe(text)
  expect(isUntouchedStub(formatted, task), formatted).toBe(true)
  expect(isUntouchedStub(formatted), formatted).toBe(true)
  expect(isOutdatedStub(formatted, task), formatted).toBe(isOutdatedStub(text, task))
}

it('has every stub in the history (`npm run stubs` adds the new ones)', async () => {
  const history = Object.fromEntries(tasks.map((task) => [task.number, listStubVersions(task, 'ts')]))
  await expect(`${JSON.stringify(history, null, 2)}\n`).toMatchFileSnapshot(
    '../../../exercises/stub-history.json',
  )
})

it.each<Options>([{}, { arrowParens: 'avoid', trailingComma: 'none', endOfLine: 'crlf' }])(
  'recognizes every stub after Prettier, with the options %j',
  async (options) => {
    for (const stub of stubs)
      expectSameStub(await format(stub.text, { filepath: stub.file, ...options }), stub)
  },
)

it("recognizes every stub after Biome's defaults", () => {
  const folder = createTempDir(Object.fromEntries(stubs.map(({ file, text }) => [file, text])))
  formatWithBiome(folder)
  for (const stub of stubs) expectSameStub(readFileSync(join(folder, stub.file), 'utf8'), stub)
})

it.each(['let count = 0\n', '// Ask about this.\n'])('takes %j for an edit', (line) => {
  for (const { task, text } of stubs) {
    const edited = text.replace('export default', `${line}$&`)
    expect(isUntouchedStub(edited, task)).toBe(false)
    expect(isUntouchedStub(edited)).toBe(false)
    expect(isOutdatedStub(edited, task)).toBe(false)
  }
})

it('takes no current stub for an outdated one', () => {
  expect(tasks.filter((task) => isOutdatedStub(readStub(task), task))).toEqual([])
})
