import { execFileSync, spawn } from 'node:child_process'
import { appendFileSync, cpSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, it, onTestFinished } from 'vitest'
import { root } from '../../bin/build/modules.mjs'
import { sourceFiles, sourceFolders } from '../../bin/build/source-digest.mjs'
import { bin, engines } from '../../package.json'
import { createCleanEnv, createTempDir, spawnWorkbench, waitForExit } from '../cli/workbench.ts'
import { killAllTerminals, startInTerminal } from '../tui/harness/terminal.ts'
import { npm } from './npm.ts'

const task = 'exercises/0-warm-up/1-echo'
const clone = createTempDir()
const restore = (name: string) =>
  name === 'node_modules'
    ? symlinkSync(join(root, name), join(clone, name), 'junction')
    : cpSync(join(root, name), join(clone, name), { recursive: true })
for (const name of [...sourceFolders, ...sourceFiles, 'dist', 'node_modules']) restore(name)

function edit(name: string): void {
  appendFileSync(join(clone, name), '\n')
  onTestFinished(() => restore(name))
}

function remove(name: string): void {
  rmSync(join(clone, name), { recursive: true })
  onTestFinished(() => restore(name))
}

const run = (...args: string[]) => spawnWorkbench(args, { installDir: clone })
const runNode = (...args: string[]) =>
  waitForExit(spawn(process.execPath, args, { cwd: clone, env: { ...createCleanEnv(), npm_command: '' } }))

afterEach(killAllTerminals)

it.each([
  ['an edited grader', 'npm run build', () => edit(`${task}/grader/grader.ts`)],
  ['a deleted source', 'npm run build', () => remove('lib/runtime/realm/main.ts')],
  ['an unfinished build', 'npm run build', () => remove('dist/source-stamps.json')],
  ['a new lock file', 'npm ci && npm run build', () => edit('package-lock.json')],
  ['no packages', 'npm ci && npm run build', () => remove('node_modules')],
  ['no build', 'npm ci && npm run build', () => remove('dist/main.js')],
])('with %s, a command names `%s`, and keeps stdout empty', async (_, command, change) => {
  change()
  expect(await run('list', '--json')).toEqual({
    code: 3,
    stdout: '',
    stderr: expect.stringContaining(command),
  })
})

it('new mtimes, a stray file and edited texts need no rebuild', async () => {
  writeFileSync(join(clone, task, 'mine.ts'), '')
  edit(`${task}/stub.ts`)
  edit(`${task}/README.md`)
  expect(await run('list')).toMatchObject({ code: 0 })
})

it('a copy without lib/ counts as installed', async () => {
  remove('lib')
  expect(await run('list')).toMatchObject({ code: 0 })
})

it('a stale build still completes words, but has no testing API', async () => {
  edit(`${task}/grader/grader.ts`)
  expect((await run('complete', '--', 'gr')).stdout).toContain('grade')
  expect((await runNode('dist/testing.js')).stderr).toContain("code: 'stale-build'")
})

it.each(['dist', 'dist/workbench.js'])(
  'without %s, the executable names a command that builds',
  async (name) => {
    remove(name)
    expect(await runNode(bin.workbench)).toMatchObject({
      code: 3,
      stderr: expect.stringContaining('npm run build'),
    })
  },
)

it.each(['build', 'test', 'lint'])(
  'without packages, `npm run %s` names `npm ci` in one line',
  async (script) => {
    remove('node_modules')
    await expect(npm(clone, 'run', script, '--silent', '--ignore-scripts')).rejects.toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/^.*`npm ci`.*\n$/),
    })
  },
)

it.each(['dist/workbench.js', 'dist/testing.js', 'bin/build.mjs'])(
  '%s rejects an old Node.js',
  async (file) => {
    // An old Node.js also lacks built-ins that our modules use as they load.
    const pretend =
      "data:text/javascript,Object.defineProperty(process.versions,'node',{value:'25.9.0'});delete globalThis.Iterator"
    const { code, stderr } = await runNode('--import', pretend, file)
    expect(code).not.toBe(0)
    expect(stderr).toContain(`needs Node ${engines.node.replace('>=', '')} `)
  },
)

it.each([
  ['grading with a new text', 'g', () => edit(`${task}/README.md`)],
  ['showing a new text', '\r', () => edit(`${task}/README.md`)],
  ['loading a deleted chunk', 'g', () => remove('dist/chunks')],
])('a UI that is open during an update asks for a restart instead of %s', async (_, key, change) => {
  const args = [join(clone, 'dist/workbench.js'), 'start']
  const terminal = startInTerminal(process.execPath, args, { columns: 100, rows: 30 }, {}, createTempDir())
  await terminal.waitForText('1.1')
  if (key === 'g') await terminal.pressAndWait('\r', 'Details')
  edit(`${task}/grader/grader.ts`)
  change()
  await terminal.pressAndWait(key, 'Restart it')
  expect(terminal.output()).not.toContain('Internal error')
})

it('Git ignores dist/, apart from the path that workspaces link to', () => {
  writeFileSync(join(clone, '.gitignore'), readFileSync(join(root, '.gitignore')))
  const git = (...args: string[]) => execFileSync('git', args, { cwd: clone, encoding: 'utf8' })
  git('init', '--quiet')
  expect(git('ls-files', '--others', '--exclude-standard', 'dist')).toBe('dist/workbench.js\n')
})
