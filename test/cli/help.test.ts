import { describe, expect, it } from 'vitest'
import { commands, devCommands } from '../../lib/cli/commands.ts'
import { runWorkbench } from './in-process.ts'
import { escapeSequence, spawnWorkbench, version } from './workbench.ts'

const allCommands = [
  ...commands,
  ...devCommands.map((command) => ({ ...command, name: `dev ${command.name}` })),
]
const names = [...allCommands.map(({ name }) => name), 'dev']
const getHelp = (name = '') => runWorkbench(`${name} --help`.trim().split(' '))

describe('--help', () => {
  it.each(names)('starts with an example for %s', async (name) => {
    const { code, stdout, stderr } = await getHelp(name)
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
    expect(stdout).toMatch(new RegExp(`^Examples:\n {2}npx workbench ${name}\\b`))
  })

  it('names every public command, and leaves room for the prompt in 24 lines', async () => {
    const { code, stdout } = await getHelp()
    expect(code).toBe(0)
    expect(stdout.split(/[\s,]+/)).toEqual(expect.arrayContaining(commands.map(({ name }) => name)))
    expect(stdout.trimEnd().split('\n').length).toBeLessThan(24)
  })

  it('has the first commands on its first screen', async () => {
    const screen = (await getHelp()).stdout.split('\n').slice(0, 24).join('\n')
    for (const name of ['start', 'grade', 'hint', 'table', 'fanout', 'interview', 'lww-demo'])
      expect(screen).toContain(`npx workbench ${name} `)
  })

  it('is plain text that fits in 80 columns', async () => {
    const texts = (await Promise.all(['', ...names].map(getHelp))).map(({ stdout }) => stdout)
    expect(texts.flatMap((text) => text.split('\n')).filter((line) => line.length > 80)).toEqual([])
    expect(texts.filter((text) => escapeSequence.test(text))).toEqual([])
  })

  it('is the default command without a terminal', async () => {
    expect(await spawnWorkbench([])).toEqual(await getHelp())
  })

  it('is also a command, which succeeds', async () => {
    expect(await spawnWorkbench(['help', 'lww'])).toEqual(await getHelp('lww-demo'))
  })

  it('uses only valid options in its examples', () => {
    const unknown = allCommands.flatMap((command) =>
      Object.keys(command.examples)
        .flatMap((args) => args.match(/--[a-z][a-z-]*/g) ?? [])
        .filter((flag) => !Object.values(command.options).some(({ flags }) => flags.split(' ')[0] === flag)),
    )
    expect(unknown).toEqual([])
  })
})

it('declares conflicts only between options of the same command', () => {
  const unknown = allCommands.flatMap(({ options }) =>
    Object.values(options).flatMap(({ conflicts = [] }) => conflicts.filter((name) => !(name in options))),
  )
  expect(unknown).toEqual([])
})

describe('--version', () => {
  it('prints the version of the package', async () => {
    expect(await runWorkbench('--version')).toEqual({ code: 0, stdout: `${version}\n`, stderr: '' })
  })
})
