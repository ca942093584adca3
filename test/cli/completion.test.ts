import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { installed } from '../support/installed.ts'
import { endAll, startInTerminal } from '../tui/harness/terminal.ts'
import { newFolder, plainEnvironment, workbench } from './workbench.ts'

afterAll(endAll)

/** A home that no shell has been in, with a workspace in which a run failed. */
const newHome = () => newFolder({ 'gossip-workspace/.workbench/runs/1.1-ring-of-6-s7.json': '{}' })

const environmentOf = (home: string) => ({
  ...{ HOME: home, ZDOTDIR: home, XDG_DATA_HOME: '', XDG_CONFIG_HOME: '' },
})

it.for(['bash', 'zsh', 'fish'])(
  '%s completes commands, tasks, options, their words and runs behind npx',
  async (shell, { skip }) => {
    skip(installed(shell) === undefined)
    const home = newHome()
    const env = environmentOf(home)
    const { code, stdout } = await workbench(['completion', shell, '--install'], { env })
    expect(code).toBe(0)
    expect(stdout).toMatch(/^Wrote /)
    const terminal = startInTerminal(
      shell,
      ['-i'],
      { columns: 100, rows: 30 },
      { ...plainEnvironment(), ...env },
      home,
    )
    await terminal.shows(/[>#$%]\s*$/)
    terminal.press('npx workbench gr\t')
    await terminal.shows('npx workbench grade')
    terminal.press('anti\t')
    await terminal.shows('grade anti-entropy')
    terminal.press('--rep\t')
    await terminal.shows('anti-entropy --reporter')
    terminal.press('ju\t')
    await terminal.shows('--reporter junit')
    terminal.press('\u0015npx workbench replay 1.1-\t')
    await terminal.shows('replay 1.1-ring-of-6-s7')
    terminal.signal('SIGKILL')
    await terminal.exited
  },
)

it.each(['', 'alias l=ls\n', 'alias l=ls'])(
  'what was installed beside %j is taken back to the last byte',
  async (before) => {
    const home = newFolder(before === '' ? {} : { '.bashrc': before })
    const env = { ...environmentOf(home), SHELL: '/bin/bash' }
    const first = await workbench(['completion', '--install'], { env })
    const startUp = readFileSync(join(home, '.bashrc'), 'utf8')
    expect(first.stdout).toContain(`Added a line to ${join(home, '.bashrc')}`)
    await workbench(['completion', '--install'], { env })
    expect(readFileSync(join(home, '.bashrc'), 'utf8')).toBe(startUp)
    const { stdout } = await workbench(['completion', '--uninstall'], { env })
    expect(stdout).toMatch(/^Took the line out of .*\.bashrc\.\nRemoved .*completion\.bash\.\n$/)
    const left = readdirSync(home, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile())
    expect(left.map(({ name }) => readFileSync(join(home, name), 'utf8'))).toEqual(
      before === '' ? [] : [before],
    )
  },
)

it('a shell that it does not know is told which it does', async () => {
  const { code, stderr } = await workbench(['completion', 'tcsh'])
  expect({ code, stderr }).toEqual({
    code: 2,
    stderr:
      'There is no completion for "tcsh". Name one of bash, zsh, fish: npx workbench completion bash --install\n',
  })
})
