import { expect, it } from 'vitest'
import { listCompletions } from '../../lib/cli/commands/completion/candidates.ts'
import { commands } from '../../lib/cli/commands.ts'
import { createTempDir } from './workbench.ts'

const cwd = createTempDir()
const complete = (line: string) =>
  listCompletions(commands, line.split(' '), cwd).map((text) => text.split('\t')[0])

it('offers every command, and exactly the options that its help lists', () => {
  for (const { name, options } of commands) {
    expect(complete('')).toContain(name)
    const visible = Object.values(options).filter(({ help }) => help !== undefined)
    const flags = visible.flatMap(({ flags }) => flags.match(/--[\w-]+/g))
    expect(complete(`${name} --`)).toEqual([...flags, '--help', ':4'])
  }
})

it.each([
  ['help gra', ['grade', ':4']],
  ['completion z', ['zsh', ':4']],
  ['test -w broad', ['broadcast', ':4']],
  ['grade --reporter=ju', ['junit', ':4']],
  ['grade --json 0', ['0.1', ':4']],
  ['grade --seed ', [':4']],
  ['grade --seed 7 0', ['0.1', ':4']],
  ['grade ./', [':0']],
  ['class in --task 1.1 0', ['0.1', ':4']],
  ['class --require-isolation ', [':0']],
])('completes %j', (line, expected) => {
  expect(complete(line)).toEqual(expected)
})
