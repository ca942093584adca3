import { spawnSync } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { expect, it } from 'vitest'
import { createTempDir, executable } from '../../../cli/workbench.ts'

/** The shared launchers would add --no-require-isolation. */
function runWithoutBubblewrap(command: string) {
  const cwd = createTempDir({ 'in/ada/0.1.ts': '' })
  const args = [executable, ...command.split(' ')]
  const { status, stderr } = spawnSync(process.execPath, args, { cwd, env: { PATH: '' }, encoding: 'utf8' })
  return { status, stderr, files: readdirSync(cwd) }
}

it.each([
  'class in --report out',
  'class in --report out --no-require-isolation --require-isolation',
  'autograde in --for gradescope --task 0.1 --output out',
])('%s writes nothing without bubblewrap', (command) => {
  expect(runWithoutBubblewrap(command)).toEqual({
    status: 2,
    stderr: expect.stringMatching(/bubblewrap.*--no-require-isolation/s),
    files: ['in'],
  })
})

it('grades without bubblewrap on request, with a warning', () => {
  expect(runWithoutBubblewrap('class in --report out --require-isolation --no-require-isolation')).toEqual({
    status: 0,
    stderr: expect.stringMatching(/^Warning/),
    files: ['in', 'out'],
  })
})
