import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync, readlinkSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { buildCompletionScript, type Shell } from '../../lib/cli/commands/completion/scripts.ts'
import { findExecutable } from '../support/find-executable.ts'
import { isWindows } from '../support/platform.ts'
import { killAllTerminals, startInTerminal } from '../tui/harness/terminal.ts'
import { createCleanEnv, createTempDir, executable, spawnWorkbench } from './workbench.ts'

afterAll(killAllTerminals)

/** Creates an empty home directory with a workspace that has one saved run. */
const createHome = () =>
  createTempDir({
    'gossip-workspace/.workbench/gossip-workbench.txt': '',
    'gossip-workspace/.workbench/runs/1.1-ring-of-6-s7.json': '{}',
  })

const createHomeEnv = (home: string) => ({
  HOME: home,
  ZDOTDIR: home,
  XDG_DATA_HOME: '',
  XDG_CONFIG_HOME: '',
})

async function startShell(shell: string, flags: string, home: string) {
  const env = { ...createCleanEnv(), ...createHomeEnv(home) }
  const terminal = startInTerminal(shell, [flags], { columns: 100, rows: 30 }, env, home)
  await terminal.waitForText(/[>#$%]\s*$/)
  return terminal
}

it.for(['bash', 'zsh', 'fish'])(
  '%s completes commands, tasks, options, option values and run IDs after npx',
  async (shell, { skip }) => {
    skip(isWindows || findExecutable(shell) === undefined)
    const home = createHome()
    const env = createHomeEnv(home)
    const { code, stdout } = await spawnWorkbench(['completion', shell, '--install'], { env })
    expect(code).toBe(0)
    expect(stdout).toContain(home)
    const terminal = await startShell(shell, '-i', home)
    terminal.press('npx workbench gr\t')
    await terminal.waitForText('npx workbench grade')
    terminal.press('anti\t')
    await terminal.waitForText('grade anti-entropy')
    terminal.press('--rep\t')
    await terminal.waitForText('anti-entropy --reporter')
    terminal.press('ju\t')
    await terminal.waitForText('--reporter junit')
    terminal.press('\u0015npx workbench replay 1.1-\t')
    await terminal.waitForText('replay 1.1-ring-of-6-s7')
    terminal.press('\u0015npx workbench grade --file gos\t')
    await terminal.waitForText('--file gossip-workspace')
    terminal.press('\u0015npx workbench grade --reporter=ju\t')
    await terminal.waitForText('--reporter=junit')
    terminal.press('\u0015npx workbench grade --file=gos\t')
    await terminal.waitForText('--file=gossip-workspace')
    terminal.press('\u0015gossip-workbench gr\t')
    await terminal.waitForText('gossip-workbench grade')
    terminal.signal('SIGKILL')
    await terminal.exited
  },
)

it.each(['', 'alias l=ls\n', 'alias l=ls'])('--uninstall restores the rc file %j exactly', async (before) => {
  const home = createTempDir(before === '' ? {} : { '.bashrc': before })
  const env = { ...createHomeEnv(home), SHELL: '/bin/bash' }
  const first = await spawnWorkbench(['completion', '--install'], { env })
  const installedRc = readFileSync(join(home, '.bashrc'), 'utf8')
  expect(first.stdout).toContain(join(home, '.bashrc'))
  await spawnWorkbench(['completion', '--install'], { env })
  expect(readFileSync(join(home, '.bashrc'), 'utf8')).toBe(installedRc)
  const { stdout } = await spawnWorkbench(['completion', '--uninstall'], { env })
  expect(stdout).toMatch(/\.bashrc.*\n.*completion\.bash/)
  const remaining = readdirSync(home, { recursive: true, withFileTypes: true }).filter((entry) =>
    entry.isFile(),
  )
  expect(remaining.map(({ name }) => readFileSync(join(home, name), 'utf8'))).toEqual([before])
})

it.for(['bash', 'zsh', 'fish'])('%s never executes typed text or candidates', async (shell, { skip }) => {
  skip(isWindows || findExecutable(shell) === undefined)
  const home = createTempDir({ 'stub.sh': `printf '%s\\n' '$(touch candidate)' finished :4` })
  writeFileSync(join(home, 'script'), buildCompletionScript(shell as Shell, ['sh', join(home, 'stub.sh')]))
  const terminal = await startShell(shell, shell === 'zsh' ? '-fi' : '-i', home)
  // zsh's default Tab binding expands $(…) itself, for any command, before it calls a completion script.
  const bind = shell === 'zsh' ? "bindkey '^I' complete-word" : ''
  terminal.press(`source ./script; ${bind}\rnpx workbench first f\t`)
  await terminal.waitForText('first finished')
  terminal.press('\u0015')
  for (const command of ['workbench', 'npx workbench'])
    for (const text of ['$(touch typed) f', '`touch typed` f', '--a$(:>typed)=f'])
      terminal.press(`${command} grade ${text}\t\u0015`)
  terminal.press('npx workbench last f\t')
  await terminal.waitForText('last finished')
  terminal.signal('SIGKILL')
  await terminal.exited
  expect(readdirSync(home).filter((name) => /typed|candidate/.test(name))).toEqual([])
})

it.skipIf(isWindows).each(['', '# caf\xe9\r\n\xff'])(
  'preserves the bytes, mode and symlink of the rc file %j',
  async (text) => {
    const home = createTempDir({ 'é/.keep': '' })
    const env = { ...createHomeEnv(home), XDG_DATA_HOME: join(home, 'é') }
    const rc = join(home, '.bashrc')
    writeFileSync(join(home, 'target'), text, { encoding: 'latin1', mode: 0o640 })
    symlinkSync('target', rc)
    await spawnWorkbench(['completion', 'bash', '--install'], { env })
    expect(readFileSync(rc, 'utf8')).toContain(env.XDG_DATA_HOME)
    await spawnWorkbench(['completion', 'bash', '--uninstall'], { env })
    expect([readFileSync(rc, 'latin1'), statSync(rc).mode & 0o777, readlinkSync(rc)]).toEqual([
      text,
      0o640,
      'target',
    ])
  },
)

it.skipIf(isWindows).each(['--install', '--uninstall'])(
  '%s leaves the rc file intact when a write fails',
  async (flag) => {
    const home = createTempDir({ '.bashrc': '# comment\n'.repeat(5000) })
    const env = { ...createCleanEnv(), ...createHomeEnv(home) }
    if (flag === '--uninstall') await spawnWorkbench(['completion', 'bash', '--install'], { env })
    const { size } = statSync(join(home, '.bashrc'))
    const command = [process.execPath, executable, 'completion', 'bash', flag]
    expect(spawnSync('sh', ['-c', 'ulimit -f 32; exec "$@"', 'sh', ...command], { env }).status).toBe(3)
    expect(statSync(join(home, '.bashrc')).size).toBe(size)
    expect(readdirSync(home).sort()).toEqual(['.bashrc', '.local'])
  },
)

it.each(['--install', '--uninstall'])('%s keeps an unrelated file at the script path', async (flag) => {
  const script = '.config/fish/conf.d/gossip-workbench.fish'
  const home = createTempDir({ [script]: 'mine' })
  await spawnWorkbench(['completion', 'fish', flag], { env: createHomeEnv(home) })
  expect(readFileSync(join(home, script), 'utf8')).toBe('mine')
})
