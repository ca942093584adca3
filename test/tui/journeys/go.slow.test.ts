import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { hasGoToolchain } from '../../../lib/runtime/build/go-command.ts'
import { gradeAsJson, runWorkbench } from '../../cli/in-process.ts'
import { createCleanEnv, createDirWithWorkspace, createTempDir, executable } from '../../cli/workbench.ts'
import { killAllTerminals, startInTerminal } from '../harness/terminal.ts'

afterAll(killAllTerminals)

const open = (cwd: string) =>
  startInTerminal(
    process.execPath,
    [executable, 'start', '0.1'],
    { columns: 100, rows: 30 },
    createCleanEnv(),
    cwd,
  )

/** An echo node that keeps its reply in a package of its own. */
const files = {
  'mine/go.mod': 'module app\ngo 1.21\n',
  'mine/main.go': `package main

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
  'mine/reply/reply.go': `package reply

func To(body map[string]any) map[string]any {
\treturn map[string]any{"type": body["type"].(string) + "_ok", "in_reply_to": body["msg_id"], "echo": body["echo"]}
}
`,
}

describe.skipIf(!(await hasGoToolchain()))('Go in a real terminal', () => {
  it('goes from the stub, through a compile error, to the next task', async () => {
    const cwd = await createDirWithWorkspace()
    const terminal = open(cwd)
    await terminal.waitForText('1-echo.ts')
    await terminal.pressAndWait('L', /0\.1-echo.main\.go/)
    const file = join(cwd, 'gossip-workspace/go-tasks/0.1-echo/main.go')
    const stub = readFileSync(file, 'utf8')
    const reply = (value: string) =>
      stub.replace(
        /return maelstrom\.NewRPCError.*\n.*/,
        `return s.node.Reply(msg, map[string]any{"type": "echo_ok", "echo": ${value}})`,
      )
    const line =
      reply('req.Typo')
        .split('\n')
        .findIndex((text) => text.includes('Typo')) + 1

    writeFileSync(file, reply('req.Typo'))
    await terminal.waitForText(`main.go:${line}:`)
    writeFileSync(file, reply('req.Echo'))
    await terminal.waitForText('Passed: all 3 checks hold')
    await terminal.pressAndWait('n', /1\.1-basic-broadcast.main\.go/)
    terminal.press('q')
    await terminal.exited
    expect(terminal.screen().join('\n')).toContain('0.1 Passed')
  })

  it('follows a program that was graded elsewhere, and its packages, until L switches', async () => {
    const cwd = await createDirWithWorkspace(files)
    expect(await runWorkbench('grade 0.1 --file mine', { cwd })).toMatchObject({ code: 0 })
    const { report } = await gradeAsJson('0.1', { cwd })
    expect(report).toMatchObject({ verdict: 'passed', file: join(cwd, 'mine', 'main.go') })

    const terminal = open(cwd)
    await terminal.waitForText(/Edit mine.main\.go/)
    writeFileSync(
      join(cwd, 'mine/reply/reply.go'),
      files['mine/reply/reply.go'].replace('body["echo"]', '"wrong"'),
    )
    await terminal.waitForText('returned "wrong"')
    appendFileSync(join(cwd, 'gossip-workspace/0-warm-up/1-echo.ts'), '// edited\n')
    await terminal.waitForText("Your TypeScript file wasn't graded. Press L")
    await terminal.pressAndWait('L', '1-echo.ts')
  })

  it('names the file of the code that it shows, and offers no variables', async () => {
    const locksTwice = files['mine/reply/reply.go']
      .replace('\n\nfunc', '; import "sync"; var mu sync.Mutex\n\nfunc')
      .replace('\treturn', '\tmu.Lock()\n\treturn')
    const cwd = await createDirWithWorkspace({ ...files, 'mine/reply/reply.go': locksTwice })
    await runWorkbench('grade 0.1 --file mine', { cwd })
    const terminal = open(cwd)
    await terminal.waitForText('enter result')
    await terminal.pressAndWait('\r', 'enter step')
    await terminal.waitForText(/ 4▌ +mu\.Lock\(\)/)
    await terminal.pressAndWait('\r', /runs main\.go:\d+/)
    expect(terminal.screen().join('\n')).not.toMatch(/variable|After this event/)
    await terminal.pressAndWait('?', 'Show the message in full')
    expect(terminal.screen().join('\n')).not.toContain('variable')
  })

  it('shows the code of a Maelstrom test, beside the events that it inferred', async () => {
    const cwd = createTempDir({
      'go.mod': files['mine/go.mod'],
      'main.go': files['mine/main.go'].replace('; "app/reply"', '').replace('reply.To', 'answer'),
      'answer.go': `package main

var seen = []any{}

func answer(body map[string]any) map[string]any {
\treply := map[string]any{"type": body["type"].(string) + "_ok", "in_reply_to": body["msg_id"]}
\tswitch body["type"] {
\tcase "broadcast":
\t\tseen = append(seen, body["message"])
\tcase "read":
\t\treply["messages"] = seen
\t}
\treturn reply
}
`,
    })
    const args = 'test -w broadcast --node-count 1 --time-limit 3 --bin main.go --open'.split(' ')
    const size = { columns: 120, rows: 70 }
    const terminal = startInTerminal(process.execPath, [executable, ...args], size, createCleanEnv(), cwd)
    await terminal.waitForText('enter step')
    await terminal.pressAndWait('\r', /runs main\.go:\d+/)
    // The run ends with the reply to its final read.
    await terminal.pressAndWait('\x1b[F', /event (\d+) of \1/)
    await terminal.waitForText(/11▌ +reply\["messages"\]/)
    expect(terminal.screen().join('\n')).toMatch(/▸.*read.*n0 handles read.* 9 +seen = append/s)
  })

  it("keeps showing Go's failure when a formatter changes the TypeScript that passed", async () => {
    const cwd = await createDirWithWorkspace()
    const script = join(cwd, 'gossip-workspace/0-warm-up/1-echo.ts')
    const solution = readFileSync('solutions/0-warm-up/1-echo/solution.ts', 'utf8')
    writeFileSync(script, solution)
    await runWorkbench('grade 0.1', { cwd })
    const terminal = open(cwd)
    await terminal.waitForText('✓ passed')
    await terminal.pressAndWait('L', /0\.1-echo.main\.go/)
    appendFileSync(join(cwd, 'gossip-workspace/go-tasks/0.1-echo/main.go'), '// edited\n')
    await terminal.waitForText('failed (Go)')
    writeFileSync(script, solution.replaceAll("'", '"'))
    await terminal.waitForText("Your TypeScript file wasn't graded. Press L")
    expect(terminal.screen()[0]).toContain('failed (Go)')
  })
})
