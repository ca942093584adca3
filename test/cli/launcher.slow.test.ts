import { execSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { quoteForShell } from '../../lib/common/quote-for-shell.ts'
import { isWindows } from '../support/platform.ts'
import { readTree } from '../support/read-tree.ts'
import { createCleanEnv, createTempDir, executable, solutionPath, spawnWorkbench } from './workbench.ts'

const launcher = "node '/a $& b/workbench.js'"
const env = { WORKBENCH_COMMAND: launcher }
const files = {
  'in/ada/1-naive-broadcast/1-basic-broadcast.ts': readFileSync(solutionPath('mistakes/no-dedup.ts'), 'utf8'),
}

it.each([
  '--help',
  'reset',
  'status',
  'show 2.2 --all',
  'interview --all --answer',
  'mistakes no-dedup',
  `grade 1.1 --file ${Object.keys(files)[0]}`,
])('%s suggests commands in the local form, unbroken', async (args) => {
  const { stdout, stderr } = await spawnWorkbench(args.split(' '), { cwd: createTempDir(files), env })
  expect(stdout + stderr).toContain(launcher)
  expect((stdout + stderr).replaceAll(`${launcher} `, '')).not.toMatch(/npx|workbench\.js/)
})

it('keeps class reports independent of the machine', async () => {
  const cwd = createTempDir(files)
  await spawnWorkbench(['class', 'in', '--report', 'out'], { cwd, env })
  const text = readTree(join(cwd, 'out')).join()
  expect(text).toContain('npx workbench mistakes no-dedup')
  expect(text).not.toContain('workbench.js')
})

it("keeps the installation's path out of a page", async () => {
  const cwd = createTempDir(files)
  const args = ['report', '1.1-ring-of-6-s1001', '--file', Object.keys(files)[0] as string, '--out', 'a.html']
  await spawnWorkbench(args, { cwd, env })
  const page = readFileSync(join(cwd, 'a.html'), 'utf8')
  expect(page).toContain('npx workbench mistakes no-dedup')
  expect(page).not.toContain('workbench.js')
})

const awkward = "ada's $HOME (1)"

it.skipIf(isWindows).each([
  [['node', '0.1', '--file'], 'node.cjs', /`(node .*)`/, '', 'started'],
  [['test', '-w', 'echo', '--bin'], 'node', /`(chmod .*?)`/, ' && ./*/node', 'started'],
  [
    ['test', '-w', 'echo', '--bin'],
    'rust',
    /`--bin (.*)`/,
    ' 2>&1 || true',
    `${awkward}/rust/target/release/a`,
  ],
])('%j on %s suggests a command that survives a shell', async (args, file, pattern, suffix, expected) => {
  const cwd = createTempDir({
    [`${awkward}/node.cjs`]: "process.stdin; console.log('started')",
    [`${awkward}/node`]: 'echo started',
    [`${awkward}/rust/Cargo.toml`]: '[package]\nname = "a"',
    [`${awkward}/rust/src/main.rs`]: '',
  })
  const { stderr } = await spawnWorkbench([...args, `${awkward}/${file}`], {
    cwd,
    env: { WORKBENCH_COMMAND: `node ${quoteForShell(executable)}` },
  })
  const command = `${pattern.exec(stderr)?.[1]}${suffix}`
  expect(execSync(command, { cwd, env: createCleanEnv(), encoding: 'utf8' })).toContain(expected)
})
