// Compares the `text` code blocks of the README and the guides with what the commands print. Each block is one paragraph
// of the output. It's chosen by position, so that `npm run update` still finds it after any of its lines is reworded.
import { join } from 'node:path'
import { once } from 'es-toolkit'
import { expect, it } from 'vitest'
import { readCodeBlock, readDoc } from '../package/docs.ts'
import { repository } from '../package/npm.ts'
import { updateAdvice } from '../support/stored.ts'
import { installGuideTask } from './guide-task.ts'
import { runWorkbench } from './in-process.ts'
import {
  type CommandResult,
  createDirWithWorkspace,
  createTempDir,
  measureWidth,
  spawnWorkbench,
} from './workbench.ts'

/** The document is its own snapshot, so pass all of its transcripts at once, in order. */
async function expectTranscripts(file: string, transcripts: string[]) {
  const prose = readDoc(file).split(/(?<=^```text\n).*?(?=^```$)/ms)
  expect(prose.length - 1, `Each text block in ${file} needs a command in this test`).toBe(transcripts.length)
  const updated = prose.map((text, index) => text + (transcripts[index] ?? '')).join('')
  await expect(updated, updateAdvice).toMatchFileSnapshot(join(repository, file))
}

function getParagraph({ code, stdout, stderr }: CommandResult, index: number, expectedCode = 0): string {
  expect(code, stderr + stdout).toBe(expectedCode)
  const paragraph = stdout.trimEnd().split('\n\n')[index]
  expect(paragraph, stdout).toBeDefined()
  return `${paragraph}\n`
}

const getTable = (result: CommandResult) => getParagraph(result, 1)
const getFailure = (result: CommandResult) => getParagraph(result, 1, 1)

const gradeTutorial = once(() =>
  runWorkbench('grade 1.1 --file 1-basic-broadcast.ts', {
    cwd: createTempDir({ '1-basic-broadcast.ts': readCodeBlock('docs/learning.md', 'ts') }),
  }),
)

it('README.md', async () => {
  await expectTranscripts('README.md', [
    getTable(await runWorkbench('table 4.2', { cwd: await createDirWithWorkspace() })),
    getFailure(await gradeTutorial()),
  ])
})

it('docs/learning.md', async () => {
  const comparison = await runWorkbench('compare spreading')
  expect(measureWidth(comparison.stdout)).toBeLessThanOrEqual(80)
  await expectTranscripts('docs/learning.md', [
    getFailure(await gradeTutorial()),
    getParagraph(comparison, 3),
  ])
})

it('docs/writing-tasks.md', async () => {
  const { installDir, number, solution } = await installGuideTask()
  const cwd = createTempDir({ 'first-peer.ts': solution.replace(/node\.peers\[.+\]/, 'node.peers[0]') })
  const run = (...args: string[]) => spawnWorkbench(args, { installDir, cwd })
  await expectTranscripts('docs/writing-tasks.md', [getTable(await run('table', number, '--reference'))])
  expect(getFailure(await run('grade', number, '--file', 'first-peer.ts'))).toMatch(
    /^✗ Converges within 5 s.*n1 sent n3 no "pull"/s,
  )
})
