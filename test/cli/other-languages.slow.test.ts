import { readFileSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { appendEntry, readAttempts } from '../../lib/course/workspace/journal.ts'
import { hasGoToolchain } from '../../lib/runtime/build/go-command.ts'
import { findCredit } from '../../lib/submission/credit.ts'
import { task } from '../support/first-task.ts'
import { runJson, runWorkbench } from './in-process.ts'
import {
  createDirWithWorkspace,
  createTempDir,
  programPath,
  solutionPath,
  spawnWorkbench,
} from './workbench.ts'

const workspaceIn = (cwd: string) => ({ folder: join(cwd, 'gossip-workspace') })

it("keeps a pass in another language, and doesn't mistake the stub for that program", async () => {
  const cwd = await createDirWithWorkspace()
  const pass = { task: '1.1', at: '1', verdict: 'passed', stars: 0, seed: 1 }
  appendEntry(workspaceIn(cwd), { kind: 'attempt', ...pass, program: './node', isPartial: true })
  const { stdout } = await runWorkbench('grade 1.1 --json', { cwd })
  expect(JSON.parse(stdout).reports).toMatchObject([{ isStub: true, passedWith: './node' }])
  expect((await runJson('list', { cwd }))[0]).toMatchObject({
    status: 'passed',
    setback: null,
    partlyChecked: true,
  })
  expect(await runJson('compare --mine', { cwd })).toMatchObject({
    broadcasts: [{ problem: 'other-language' }],
  })
})

it('records a --bin attempt, unless the command runs one of our programs', async () => {
  const cwd = await createDirWithWorkspace({ 'exit.js': 'process.exit(1)' })
  await runWorkbench('grade 0.1 --bin exit.js', { cwd })
  expect(readAttempts(workspaceIn(cwd), '0.1')).toMatchObject([{ program: 'exit.js', isPartial: true }])
  const commandLine = ['workbench', 'node', '1.1', `--file=${solutionPath('solution.ts')}`]
  expect(findCredit({ task, file: process.execPath, commandLine }, cwd)).toEqual({ kind: 'shipped' })
})

const echo = programPath('0.1', 'solution.ts')

it.each([
  ['your own program', echo, createDirWithWorkspace],
  ['copy the program to gossip-workspace', 'mine.ts', createDirWithWorkspace],
  ['in a workspace', 'mine.ts', createTempDir],
])('says how to record an unrecorded pass: %s', async (advice, file, createFolder) => {
  const cwd = await createFolder({ 'mine.ts': readFileSync(echo, 'utf8') })
  const result = await runWorkbench(['grade', '0.1', '--file', file], { cwd })
  expect(result).toMatchObject({ code: 0, stderr: expect.stringContaining(advice) })
  expect(readAttempts(workspaceIn(cwd), '0.1')).toEqual([])
})

it.skipIf(!(await hasGoToolchain()))('keeps every file of a Go program that passed', async () => {
  const files = {
    'main.go': `package main

import ("encoding/json"; "os"; "app/reply")

func main() {
\tin, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
\tfor {
\t\tvar m struct { Src, Dest string; Body map[string]any }
\t\tif in.Decode(&m) != nil { return }
\t\tout.Encode(map[string]any{"src": m.Dest, "dest": m.Src, "body": reply.To(m.Body)})
\t}
}
`,
    'go.mod': 'module app\ngo 1.21\n',
    'reply/reply.go': `package reply

func To(body map[string]any) map[string]any {
\treturn map[string]any{"type": body["type"].(string) + "_ok", "in_reply_to": body["msg_id"], "echo": body["echo"]}
}
`,
  }
  const cwd = await createDirWithWorkspace(files)
  expect(await spawnWorkbench(['grade', '0.1', '--file', 'main.go'], { cwd })).toMatchObject({ code: 0 })
  for (const [path, text] of Object.entries(files)) {
    rmSync(join(cwd, path))
    const name = path === 'main.go' ? '' : path
    expect(await runWorkbench(`solution 0.1 ${name} --mine`, { cwd })).toMatchObject({
      code: 0,
      stdout: text,
    })
  }
})

describe.skipIf(!(await hasGoToolchain()))('a Go module proxy', () => {
  it.each([
    [503, 3, []],
    [404, 1, [{ verdict: 'build-error', program: join('..', 'main.go') }]],
  ])('that answers %i gives exit code %i', async (status, code, attempts) => {
    const proxy = createServer((_, response) => response.writeHead(status).end())
    await new Promise<void>((resolve) => proxy.listen(0, '127.0.0.1', resolve))
    onTestFinished(() => void proxy.close())
    const hash = `h1:${'A'.repeat(43)}=`
    const cwd = await createDirWithWorkspace({
      'main.go': 'package main\nimport _ "x.test/lib"\nfunc main() {}\n',
      'go.mod': 'module app\ngo 1.21\nrequire x.test/lib v1.0.0\n',
      'go.sum': `x.test/lib v1.0.0 ${hash}\nx.test/lib v1.0.0/go.mod ${hash}\n`,
    })
    const env = { GOPROXY: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}` }
    expect(await spawnWorkbench(['grade', '0.1', '--file', 'main.go'], { cwd, env })).toMatchObject({ code })
    expect(readAttempts(workspaceIn(cwd), '0.1')).toMatchObject(attempts)
  })
})
