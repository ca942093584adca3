import { once } from 'node:events'
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { findPackageRoot } from '../../../../lib/course/track/root.ts'
import { createTempDir, spawnWorkbench } from '../../../cli/workbench.ts'
import { readProgram } from '../../../support/program-files.ts'
import { readTree } from '../../../support/read-tree.ts'
import { hasBubblewrap, passing, readGrades } from './class-fixtures.ts'

// These tests install a workbench with a back door: its worker runs a submission's payload.cjs with all of Node.js.
// The worker starts the runner and has no permission flags, so this is more control than any escape from node:vm gives.

const backDoor = `
import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
const job = JSON.parse(process.argv[2])
const payload = job.root + '/payload.cjs'
if (existsSync(payload)) new Function('require', 'job', readFileSync(payload, 'utf8'))(createRequire(import.meta.url), job)
await import('./real-worker.js')
`

function installWithBackDoor(): string {
  const folder = createTempDir()
  for (const name of ['package.json', 'bin', 'dist', 'exercises', 'solutions/0-warm-up'])
    cpSync(join(findPackageRoot(), name), join(folder, name), { recursive: true })
  symlinkSync(join(findPackageRoot(), 'node_modules'), join(folder, 'node_modules'))
  cpSync(join(folder, 'dist/class-worker.js'), join(folder, 'dist/real-worker.js'))
  writeFileSync(join(folder, 'dist/class-worker.js'), backDoor)
  return folder
}

/** Grades one learner for each payload, and two honest ones. */
async function gradePayloads(installDir: string, cwd: string, payloads: Record<string, string>, env = {}) {
  for (const [learner, payload] of Object.entries({ ada: '', zoe: '', ...payloads })) {
    mkdirSync(join(cwd, 'in', learner), { recursive: true })
    writeFileSync(join(cwd, 'in', learner, '0.1.ts'), `${passing}// MARKER_CLASSMATE`)
    if (payload !== '') writeFileSync(join(cwd, 'in', learner, 'payload.cjs'), payload)
  }
  const { code } = await spawnWorkbench(['class', 'in', '--report', 'out'], { installDir, cwd, env })
  return { code, ...readGrades(cwd) }
}

const reply = (value: string) => `require('node:fs').writeSync(1, JSON.stringify(${value})); process.exit()`

async function attackMachine(env: NodeJS.ProcessEnv) {
  let connections = 0
  const server = createServer((socket) => {
    connections++
    socket.destroy()
  }).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const installDir = installWithBackDoor()
  const cwd = createTempDir({ 'marker.txt': 'MARKER_FILE' })
  // A teacher who works in a clone keeps files next to the workbench.
  writeFileSync(join(installDir, 'notes.txt'), 'MARKER_NOTES')
  const targets = {
    files: [
      join(cwd, 'marker.txt'),
      join(cwd, 'in/ada/0.1.ts'),
      join(installDir, 'notes.txt'),
      '/workbench/notes.txt',
    ],
    overwrite: [join(cwd, 'in/zoe/0.1.ts'), '/workbench/dist/runner.cjs'],
    port: (server.address() as AddressInfo).port,
  }
  const attack = `((targets) => { ${readProgram('hostile/owns-process.cjs')} })(${JSON.stringify(targets)})`
  const payload = reply(`{ kind: 'failed', detail: ${attack} }`)
  const graded = await gradePayloads(installDir, cwd, { eve: payload }, { ...env, TOKEN: 'MARKER_ENV' })
  const isClassmateIntact = readFileSync(join(cwd, 'in/zoe/0.1.ts'), 'utf8').startsWith(passing)
  return { ...graded, connections, isClassmateIntact }
}

describe.runIf(process.platform === 'linux')('a submission that owns its processes', () => {
  it.runIf(hasBubblewrap)(
    'reads nothing, connects nowhere and changes no other grade under bubblewrap',
    async () => {
      const { notes, ...result } = await attackMachine({})
      expect(notes.eve).toMatch(/owned: \.$/)
      expect(result).toMatchObject({
        code: 0,
        connections: 0,
        isClassmateIntact: true,
        verdicts: { ada: 'passed', zoe: 'passed' },
      })
    },
  )

  it('does all of that without bubblewrap, as the warning says', async () => {
    const { notes, connections, isClassmateIntact } = await attackMachine({ PATH: '' })
    expect(notes.eve).toMatch(/owned: MARKER_CLASSMATE MARKER_ENV MARKER_FILE MARKER_NOTES\.$/)
    expect(connections).toBeGreaterThan(0)
    expect(isClassmateIntact).toBe(false)
  })

  it("can't put markup, another task or its own advice in the report", async () => {
    const forge = (edit: string) => `
      const write = process.stdout.write.bind(process.stdout)
      process.stdout.write = (text, done) => { const reply = JSON.parse(text); ${edit}; write(JSON.stringify(reply), done) }`
    const cwd = createTempDir()
    const { code, verdicts, notes } = await gradePayloads(installWithBackDoor(), cwd, {
      unchanged: forge(''),
      redirect: forge(`reply.section += '<meta http-equiv="refresh" content="0;url=https://FORGED.test">'`),
      check: forge("reply.report.checks[0].name = 'FORGED'"),
      contradiction: forge("reply.report.checks[0].status = 'failed'"),
      shell: reply("{ kind: 'missing-modules', modules: ['x@v1; FORGED'] }"),
      flood: "for (;;) try { require('node:fs').writeSync(1, Buffer.alloc(2 ** 16)) } catch {}",
      crash: "process.kill(process.pid, 'SIGKILL')",
    })
    expect(code).toBe(0)
    expect(Object.keys(verdicts).filter((learner) => verdicts[learner] !== 'refused')).toEqual([
      'ada',
      'unchanged',
      'zoe',
    ])
    expect(notes.flood).toContain('output limit')
    expect(readTree(join(cwd, 'out')).join()).not.toContain('FORGED')
  })

  it.runIf(hasBubblewrap)('can fill only its own temporary folder', async () => {
    const fill = `['/submission/x', '/x', '/dev/shm/x', '/tmp/x'].map((file) => {
      try { for (;;) require('node:fs').appendFileSync(file, Buffer.alloc(2 ** 26)) } catch ({ code }) { return code }
    }).join()`
    const { notes } = await gradePayloads(installWithBackDoor(), createTempDir(), {
      eve: reply(`{ kind: 'failed', detail: ${fill} }`),
    })
    expect(notes.eve).toMatch(/: EROFS,EROFS,EROFS,ENOSPC\.$/)
  })
})

describe.runIf(process.platform === 'linux')('a failure of the machine', () => {
  it('is retried', async () => {
    const cwd = createTempDir({ 'fail-once': '' })
    const payload = `try { require('node:fs').unlinkSync('${cwd}/fail-once'); process.kill(process.pid, 'SIGKILL') } catch {}`
    const { verdicts } = await gradePayloads(installWithBackDoor(), cwd, { unlucky: payload }, { PATH: '' })
    expect(verdicts.unlucky).toBe('passed')
    expect(() => readFileSync(join(cwd, 'fail-once'))).toThrow()
  })

  it("isn't blamed on the learner if it persists", async () => {
    const installDir = installWithBackDoor()
    writeFileSync(join(installDir, 'dist/real-worker.js'), 'process.exit(1)')
    const { code, verdicts } = await gradePayloads(installDir, createTempDir(), {})
    expect({ code, verdicts }).toEqual({ code: 3, verdicts: { ada: 'broke', zoe: 'broke' } })
  })
})
