import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { mkdir, readdir, symlink } from 'node:fs/promises'
import path from 'node:path'
import { promisify } from 'node:util'
import { beforeAll, describe, expect, it } from 'vitest'
import { allTasks } from '../../lib/course/track/load.ts'
import { workspaceFiles } from '../../lib/course/workspace/templates.ts'
import { createTempDir, programPath, track, version } from '../cli/workbench.ts'
import { addFiles } from '../course/track/exercises.ts'
import { isWindows } from '../support/platform.ts'
import { readCodeBlock } from './docs.ts'
import { createCleanEnv, npm, repository } from './npm.ts'

const run = promisify(execFile)

/** A temporary project with the tarball installed. */
const folder = createTempDir({ 'package.json': '{ "private": true, "type": "module" }' })
const packagePath = (...parts: string[]) => path.join(folder, 'node_modules', 'gossip-workbench', ...parts)

beforeAll(async () => {
  // Skip the prepare script: rebuilding dist/ would disrupt tests running in parallel.
  await npm(repository, 'pack', '--ignore-scripts', '--pack-destination', folder)
  const tarball = `./gossip-workbench-${version}.tgz`
  await npm(folder, 'install', '--prefer-offline', '--no-audit', '--no-fund', tarball)
}, 300_000)

describe('the installed package', () => {
  it('starts as npx workbench', async () => {
    const { stdout } = await npm(folder, 'exec', '--no', '--', 'workbench', '--version')
    expect(stdout.trim()).toBe(version)
  })

  it('depends only on esbuild and TypeScript', async () => {
    const names = await readdir(path.join(folder, 'node_modules'))
    expect(names.filter((name) => !name.startsWith('.')).sort()).toEqual([
      '@esbuild',
      '@typescript',
      'esbuild',
      'gossip-workbench',
      'typescript',
    ])
  })

  it.each([
    ['node.id', 'node.nodeId', 'nodeId'],
    ['seen.has', 'seen.contains', 'contains'],
    ['seen.add', 'sen.add', 'sen'],
    ['[...seen]', '[...seen.items]', 'items'],
  ])('names the typo if %s becomes %s', async (from, to, name) => {
    const cwd = createTempDir({
      'typo.ts': readFileSync(programPath('1.1', 'solution.ts'), 'utf8').replace(from, to),
    })
    const args = [packagePath('dist', 'workbench.js'), 'grade', '1.1', '--file', 'typo.ts']
    // Without a PATH, no other installation's compiler can help.
    const env = { ...createCleanEnv(), PATH: '' }
    const { stdout } = await run(process.execPath, args, { cwd, env }).catch(
      (error: { stdout: string }) => error,
    )
    expect(stdout).toMatch(new RegExp(`^Type error: .*\`${name}\``, 'm'))
  })

  it('includes tasks, solutions and compiled graders, but no grader sources', async () => {
    const task = path.join('1-naive-broadcast', '1-basic-broadcast')
    const exercise = await readdir(packagePath('exercises', task))
    expect(exercise.sort()).toEqual(['README.md', 'grader', 'hints.md', 'stub.go', 'stub.ts'])
    expect(await readdir(packagePath('exercises', task, 'grader'))).toEqual(['task.json'])
    expect(await readdir(packagePath('solutions', task))).toContain('solution.ts')
    expect(await readdir(packagePath('dist', 'exercises', task, 'grader'))).toEqual(['grader.js'])
  })

  it("prints every task's Go solution, and a top mistake in Go", async () => {
    const print = async (...args: string[]) =>
      (
        await run(process.execPath, [packagePath('dist', 'workbench.js'), ...args, '--lang', 'go'], {
          cwd: folder,
        })
      ).stdout
    for (const { number } of allTasks(track))
      expect(await print('solution', number, '--spoil')).toContain(
        readFileSync(programPath(number, 'solution.go'), 'utf8'),
      )
    expect(await print('mistakes', 'no-dedup')).toContain('isNew := !s.seen[req.Message]')
  })

  it('includes no source maps', async () => {
    const files = await readdir(packagePath(), { recursive: true })
    expect(files.filter((file) => file.endsWith('.map'))).toEqual([])
  })

  it('includes the study material', async () => {
    const { stdout } = await npm(folder, 'exec', '--no', '--', 'workbench', 'interview', '--all', '--json')
    expect(JSON.parse(stdout).length).toBeGreaterThan(0)
  })

  it('supports dev check, but requires a clone for dev new', async () => {
    const dev = (...args: string[]) => npm(folder, 'exec', '--no', '--', 'workbench', 'dev', ...args)
    const { stdout } = await dev('check', '--task', '0.1', '--seeds', '1', '--json')
    expect(JSON.parse(stdout).ok).toBe(true)
    await expect(dev('new', '0.2', 'unique-ids')).rejects.toThrow('Clone the repository first')
  })

  it('can be imported, and exports nothing but types', async () => {
    const script = "console.log(Object.keys(await import('gossip-workbench')).length)"
    const { stdout } = await run(process.execPath, ['--input-type=module', '-e', script], { cwd: folder })
    expect(stdout.trim()).toBe('0')
  })

  it('provides types without any other package', async () => {
    expect(await typeCheck('node.send(peer, { type: "gossip" })')).toBe('')
    expect(await typeCheck('node.shout(peer)')).toContain("Property 'shout' does not exist on type 'Node<")
  })

  it('declares only the globals that the sandbox provides', async () => {
    const output = await typeCheck('console.log(peer); setTimeout(() => {}, 1); process.exit()')
    const problems = output.trim().split('\n')
    expect(problems.filter((line) => line.startsWith('src'))).toHaveLength(1)
    expect(problems[0]).toContain("'process'")
  })
})

describe('gossip-workbench/testing', () => {
  const project = path.join(folder, 'unit-tests')
  const guide = 'docs/debugging.md'
  const example = readCodeBlock(guide, 'ts')
  const runTool = (script: string, ...args: string[]) =>
    run(process.execPath, [path.join('node_modules', script), ...args], { cwd: project })

  beforeAll(async () => {
    const createCase = (name: string, source: string) => ({
      [`${name}/tests/example.test.ts`]: example,
      [`${name}/1-naive-broadcast/5-partition-healing.ts`]: readFileSync(source, 'utf8'),
    })
    addFiles(project, {
      ...createCase('retries', programPath('1.5', 'variants/batched-acks.ts')),
      ...createCase('no-retries', programPath('1.5', 'mistakes/fire-and-forget.ts')),
      'grade.ts': readCodeBlock(guide, 'ts', 1),
      'vitest.config.mjs': workspaceFiles['vitest.config.mjs'],
      'tsconfig.json': workspaceFiles['tests/tsconfig.json'].replace(/\n}/, ', "exclude": ["*/1-*"] }'),
    })
    // Linking the tools is much faster than installing them.
    await mkdir(path.join(project, 'node_modules'))
    for (const name of ['vitest', 'typescript'])
      await symlink(
        path.join(repository, 'node_modules', name),
        path.join(project, 'node_modules', name),
        'junction',
      )
  })

  it("documents the workspace's example", () => {
    expect(example).toBe(workspaceFiles['tests/example.test.ts'])
  })

  it('passes the example only for a program that retries', async () => {
    const report = path.join(project, 'results.json')
    await runTool(
      'vitest/vitest.mjs',
      'run',
      '--reporter=json',
      `--outputFile=${report}`,
      '--no-isolate',
      '--maxWorkers=1',
    ).catch(() => {})
    const files: { name: string; assertionResults: unknown[] }[] = JSON.parse(
      readFileSync(report, 'utf8'),
    ).testResults
    const findResults = (name: string) =>
      files.find((file) => file.name.includes(`/${name}/`))?.assertionResults
    expect(findResults('retries')).toMatchObject([{ status: 'passed' }])
    expect(findResults('no-retries')).toMatchObject([
      { status: 'failed', failureMessages: [expect.stringContaining('the values on n2: expected [] to')] },
    ])
  })

  it('type-checks the examples, and rejects misuse', async () => {
    addFiles(project, {
      'misuse.ts': `import { createCluster } from 'gossip-workbench/testing'
const cluster = await createCluster({ file: 'node.ts' })
// @ts-expect-error
cluster.advance('1s')
// @ts-expect-error
cluster.trace.filter((event) => event.kind === 'sent')
`,
    })
    const { stdout } = await runTool('typescript/bin/tsc').catch((error: { stdout: string }) => error)
    expect(stdout).toBe('')
  })

  it('lets a script exit without a cleanup call', async () => {
    const script = `import { createCluster } from 'gossip-workbench/testing'
console.log((await createCluster({ file: 'retries/1-naive-broadcast/5-partition-healing.ts' })).nodes.length)`
    const { stdout } = await run(process.execPath, ['--input-type=module', '-e', script], { cwd: project })
    expect(stdout.trim()).toBe('3')
  })
})

describe.skipIf(isWindows)('a suggested command runs when pasted', () => {
  /** Starts the workbench with `launcher`, then runs the command that it suggests in a new shell. */
  async function pasteSuggestion(launcher: string, cwd: string, PATH = process.env.PATH): Promise<string> {
    // If detection is wrong, npx must fail instead of installing an unrelated package.
    // In a clone, npx would also run the prepare script, and rebuild dist/ while other tests use it.
    const npmConfig = { npm_config_yes: 'false', npm_config_ignore_scripts: 'true' }
    const env = { ...createCleanEnv(), ...npmConfig, PATH, WORKBENCH_COMMAND: '' }
    const { stderr } = await run('sh', ['-c', `${launcher} hint 1.1`], { cwd, env })
    const [, command = ''] = /Next hint: (.*)/.exec(stderr) ?? []
    expect((await run('sh', ['-c', command], { cwd, env })).stdout).toMatch(/^Hint for 1\.1/)
    return command
  }

  it('in a clone', async () => {
    expect(await pasteSuggestion('node ../dist/workbench.js', path.join(repository, 'docs'))).toMatch(
      /^npx workbench hint/,
    )
  })

  it('under a local install', async () => {
    addFiles(folder, { 'nested/package.json': '{}' })
    expect(await pasteSuggestion('npx gossip-workbench', path.join(folder, 'nested'))).toMatch(
      /^npx workbench hint/,
    )
  })

  it('with gossip-workbench on the PATH', async () => {
    const bin = createTempDir()
    await symlink(packagePath('bin', 'workbench.mjs'), path.join(bin, 'gossip-workbench'))
    expect(await pasteSuggestion('gossip-workbench', createTempDir(), `${bin}:${process.env.PATH}`)).toMatch(
      /^gossip-workbench hint/,
    )
  })

  it("with gossip-workbench only on npx's temporary PATH", async () => {
    expect(await pasteSuggestion(`npx --prefix '${folder}' gossip-workbench`, createTempDir())).toMatch(
      /^node .*workbench\.js'? hint/,
    )
  })
})

const program = (statement: string) => `import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  for (const peer of node.peers) {
    ${statement}
  }
}
`

/** Returns the compiler's errors, or an empty string. */
async function typeCheck(statement: string): Promise<string> {
  const file = 'src/program.ts'
  addFiles(folder, { [file]: program(statement) })
  const tsc = path.join(repository, 'node_modules', 'typescript', 'bin', 'tsc')
  const flags = '--noEmit --strict --ignoreConfig --lib es2023 --target es2023 --module esnext'.split(' ')
  const resolution = ['--moduleResolution', 'bundler', '--types', '']
  try {
    await run(process.execPath, [tsc, ...flags, ...resolution, file], { cwd: folder })
    return ''
  } catch (error) {
    return (error as { stdout: string }).stdout
  }
}
