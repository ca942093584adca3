import { spawn, spawnSync } from 'node:child_process'
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statfsSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import {
  collapseWhitespace,
  createCleanEnv,
  createDirWithWorkspace,
  createTempDir,
  spawnWorkbench,
  waitForExit,
} from '../../cli/workbench.ts'
import {
  addWork,
  createMachine,
  echoFile,
  findSuggestedLine,
  git,
  program,
  renderEcho,
  shellPrelude,
} from './clone-fixture.ts'

const canMount = spawnSync('unshare', ['-rm', 'mount', '-t', 'tmpfs', 'none', createTempDir()]).status === 0

function runWithOwnMounts(script: string, env: object) {
  const options = { env: { ...createCleanEnv(), ...env } }
  return waitForExit(spawn('unshare', ['-rm', 'sh', '-ec', shellPrelude + script], options))
}

/** `inside` runs a script in a new container, which has the clone at `top`/app, and keeps nothing else. */
function createHost() {
  const machine = createMachine()
  const top = join(machine.root, 'container')
  mkdirSync(top)
  writeFileSync(join(machine.root, 'echo.ts'), renderEcho())
  const env = { TOP: top, CLONE: machine.clone, ROOT: machine.root, HOME: join(top, 'home') }
  const mount = `mount -t tmpfs none "$TOP"; mkdir "$TOP/app" "$HOME"; mount --bind "$CLONE" "$TOP/app"
    mount -t tmpfs none "$CLONE/.."; cd "$TOP/app"\n`
  return { ...machine, top, inside: (script: string) => runWithOwnMounts(mount + script, env) }
}

const pass = `cp "$ROOT/echo.ts" gossip-workspace/${echoFile}; workbench grade 0.1`

/** What 4.0.0's `start` left in a container, with some work. */
const createNeighbor = `cp -a "$ROOT/old" "$TOP/gossip-workspace"; ln -s "$TOP/gossip-workspace" gossip-workspace\n`

describe.runIf(canMount)('a clone that is mounted into a container', () => {
  it.for([
    ['', 'gossip-workspace'],
    ['--workspace "./my [work]"', 'my [work]'],
  ] as const)('keeps the work of `start %s` in the clone, out of reach of Git', async ([option, name]) => {
    const { clone, parent, inside, run } = createHost()
    const first = await inside(`workbench start ${option}; ${pass}`)
    expect(first).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('your work is kept in the clone'),
    })
    git(clone, 'add', '-A')
    expect(git(clone, 'status', '--porcelain')).toBe('')
    git(clone, 'clean', '-fdx')
    const host = await run(['start'])
    expect(host.stdout).toContain(`Your programs are in ${join(clone, name)}\n`)
    expect(host.stderr).not.toMatch(/move/i)
    expect(readdirSync(parent)).toEqual(['clone'])
    git(clone, 'clean', '-fdx')
    const next = await inside('workbench start; workbench doctor')
    expect(next).toMatchObject({ code: 0, stdout: expect.stringMatching(/✓ 0\.1/) })
    expect(collapseWhitespace(next.stdout)).toContain('is in the clone, so that it outlives a container')
    expect(readFileSync(join(clone, name, echoFile), 'utf8')).toBe(renderEcho())
  })

  it('protects the workspace without Git in the container', async () => {
    const { clone, link, inside } = createHost()
    expect((await inside('PATH=/nowhere; workbench start')).code).toBe(0)
    git(clone, 'clean', '-fdx')
    expect(existsSync(join(link, echoFile))).toBe(true)
  })

  it('survives `git clean` in the workspace, and can still become a repository', async () => {
    const { link, inside } = createHost()
    await inside('workbench start; cd gossip-workspace; git clean -fdx')
    git(link, 'init', '--quiet')
    expect(git(link, 'status', '--porcelain')).toContain('?? 0-warm-up/')
  })

  it("protects 3.2.3's workspace from the host's start after any command", async () => {
    const { link, inside, run } = createHost()
    addWork(link)
    await inside('workbench list')
    await run(['start'])
    expect(lstatSync(link).isDirectory()).toBe(true)
  })

  it.for(['dist/work', '.git/work', 'node_modules/work', '.'])('rejects --workspace %s', async (folder) => {
    const { clone, inside } = createHost()
    expect((await inside(`workbench start --workspace ${folder}`)).code).toBe(2)
    expect(git(clone, 'status', '--porcelain', '--ignored')).toBe('')
  })

  it("leaves 3.2.3's workspace where it is, and protects it", async () => {
    const { clone, link, inside, run } = createHost()
    addWork(link)
    expect(await inside('workbench start')).toMatchObject({
      code: 0,
      stderr: expect.not.stringMatching(/move/i),
    })
    git(clone, 'clean', '-fdx')
    await run(['start'])
    expect(lstatSync(link).isDirectory()).toBe(true)
    expect(readFileSync(join(link, program), 'utf8')).toBe('// mine\n')
  })

  it("stops for 4.0.0's workspace beside it, with a command that saves the work", async () => {
    const { root, link, inside } = createHost()
    addWork(join(root, 'old'))
    const stopped = await inside(`${createNeighbor} workbench doctor || workbench start`)
    expect(stopped.code).toBe(3)
    for (const output of [stopped.stdout, stopped.stderr])
      expect(collapseWhitespace(output)).toContain('will be deleted with this container')
    expect(lstatSync(link).isSymbolicLink()).toBe(true)
    const moved = await inside(`rm gossip-workspace; ${createNeighbor} ${findSuggestedLine(stopped.stderr)}`)
    expect(moved).toMatchObject({ code: 0, stdout: expect.stringMatching(/✓.*1\.2/) })
    expect(readFileSync(join(link, program), 'utf8')).toBe('// mine\n')
  })

  it('accepts a place beside it that --workspace chose', async () => {
    const { root, inside } = createHost()
    addWork(join(root, 'old'))
    const script = `${createNeighbor} workbench start --workspace ../gossip-workspace; workbench start`
    expect((await inside(script)).code).toBe(0)
  })

  it("doesn't replace the host's workspace, which it can't see, unless asked to", async () => {
    const { clone, link, beside, inside, run } = createHost()
    await run(['start'])
    git(clone, 'clean', '-fdx')
    expect(await inside('workbench start')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(`${beside} is missing. If it's on the host, mount it too.`),
    })
    expect(existsSync(link)).toBe(false)
    await run(['start'])
    expect((await inside(`workbench start --workspace gossip-workspace; ${pass}`)).code).toBe(0)
    expect((await run(['list'])).stdout).toMatch(/✓ 0\.1/)
    expect(collapseWhitespace((await run(['doctor'])).stdout)).toContain('is a workspace too')
  })

  it('starts over in the clone after the workspace is deleted', async () => {
    const { inside } = createHost()
    const { code, stdout } = await inside('workbench start; rm -r gossip-workspace; workbench start')
    expect(code).toBe(0)
    expect(stdout.match(/Your programs are in .*app.gossip-workspace\n/g)).toHaveLength(2)
  })
})

it.runIf(spawnSync('go', ['version']).status === 0)(
  'Go builds in a repository that Git refuses to read',
  async () => {
    const cwd = await createDirWithWorkspace()
    await spawnWorkbench(['start', '0.1', '--lang', 'go'], { cwd })
    git(cwd, 'init', '--quiet')
    // Git's own switch for a repository that belongs to another user.
    const env = { GIT_TEST_ASSUME_DIFFERENT_OWNER: '1', GOFLAGS: '-buildvcs=auto' }
    const { stdout } = await spawnWorkbench(['grade', '0.1', '--json'], { cwd, env })
    // The stub built and ran, and didn't reply.
    expect(JSON.parse(stdout).reports[0].verdict).toBe('violated')
  },
)

const isOnExt4 = canMount && statfsSync(createTempDir()).type === 0xef53

it.runIf(isOnExt4)(
  'a clone with a device of its own, as on btrfs, keeps its workspace beside it',
  async () => {
    const { parent, clone, beside, env } = createMachine()
    const script = `cd "$PARENT"; mkdir own; mount -t tmpfs none own; cp -a "$CLONE/." own; cd own; workbench start`
    const { stdout } = await runWithOwnMounts(script, { ...env, PARENT: parent, CLONE: clone })
    expect(stdout).toContain(`Your programs are in ${beside}\n`)
  },
)
