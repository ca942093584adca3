// Each program is one of our Go solutions with a few lines replaced.
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { solutionFile } from '../../lib/course/track/solutions.ts'
import { hasGoToolchain } from '../../lib/runtime/build/go-command.ts'
import { loadTask } from '../runtime/sandbox/harness.ts'
import { addGoModule } from '../support/go-module.ts'
import { runWorkbench } from './in-process.ts'
import { collapseWhitespace, createDirWithWorkspace } from './workbench.ts'

async function gradeEdited(number: string, edits: [string | RegExp, string][]) {
  const { task } = await loadTask(number)
  let source = readFileSync(solutionFile(task, 'go'), 'utf8')
  for (const [from, to] of edits) {
    expect(source).toMatch(from)
    source = source.replace(from, to)
  }
  const cwd = await createDirWithWorkspace(addGoModule({ 'main.go': source }))
  const { code, stdout } = await runWorkbench(`grade ${number} --file main.go --seed 1`, {
    cwd,
    env: { COLUMNS: '120' },
  })
  expect(code).toBe(1)
  const findLine = (text: string) => source.split('\n').findIndex((line) => line.includes(text)) + 1
  return { report: collapseWhitespace(stdout), findLine }
}

const countdown = `type countdown struct {
	left int
}

func (c countdown) wait() {
	for range time.Tick(10 * time.Millisecond) {
		if c.left == 0 {
			return
		}
		c.left--
	}
}
`

describe.skipIf(!(await hasGoToolchain()))("a Go program's report", { timeout: 600_000 }, () => {
  it('shows where a background loop returned, and what started it', async () => {
    const { report, findLine } = await gradeEdited('5.5', [
      ['"encoding/json"', '"context"\n"encoding/json"'],
      ['go func() {', 'ctx, cancel := context.WithCancel(context.Background())\ndefer cancel()\ngo func() {'],
      ['s.sendState()', 'if ctx.Err() != nil {\n\t\t\t\treturn // ends\n\t\t\t}\n\t\t\ts.sendState()'],
    ])
    expect(report).toContain(`returned from its loop at main.go:${findLine('// ends')}.`)
    expect(report).toContain(`${findLine('defer cancel()')}▌ defer cancel()`)
  })

  it('opens on a loop that returned during startup, and not on main', async () => {
    const { report } = await gradeEdited('5.5', [
      ['"encoding/json"', '"context"\n"encoding/json"'],
      [
        'go func() {',
        'ctx, cancel := context.WithCancel(context.Background())\ncancel()\ngo s.loop(ctx)\n_ = func() {',
      ],
      ['\t}()', '\t}'],
      [
        /$/,
        '\nfunc (s *server) loop(ctx context.Context) {\n\tfor {\n\t\tselect {\n\t\tcase <-ctx.Done():\n\t\t\treturn\n\t\t}\n\t}\n}\n',
      ],
    ])
    expect(report).toMatch(/the loop ended here.*func main\(\)/)
  })

  it('shows an assignment to a value receiver', async () => {
    const { report, findLine } = await gradeEdited('1.5', [
      ['(s *server) handleTopology', '(s server) handleTopology'],
    ])
    expect(report).toContain(`assigns to a copy of its receiver at main.go:${findLine('s.neighbors = ')}.`)
  })

  it('blames no loop, receiver or nil channel that is used on purpose', async () => {
    const { report } = await gradeEdited('1.5', [
      ['"encoding/json"', '"context"\n"encoding/json"'],
      ['for range time.Tick(syncInterval) {', 'countdown{2}.wait()\n\t\t$&'],
      ['\ts.learn([]int{req.Message}, msg.Src)', 'go func() {\n<-context.Background().Done()\n}()\n$&'],
      [/$/, `\n${countdown}`],
      ['s.neighbors = req.Topology[s.node.ID()]', 's.neighbors = nil'],
    ])
    expect(report).toContain('never sent')
    expect(report).not.toMatch(/its loop|a copy of|Likely cause: Nil/)
  })

  it("doesn't blame a flood's failure on a loop that waited, or on a counter that nothing reads", async () => {
    const { report } = await gradeEdited('1.1', [
      ['"sync"', '"sync"\n"time"'],
      ['n.Handle("topology"', 'go countdown{2}.wait()\nstats{}.count()\n$&'],
      [
        /$/,
        `\n${countdown}\ntype stats struct {\n\tstarts int\n}\n\nfunc (s stats) count() {\n\ts.starts++\n}\n`,
      ],
      [/s\.neighbors = .*/, 's.neighbors = nil'],
    ])
    expect(report).toContain('never sent')
    expect(report).not.toMatch(/its loop|a copy of/)
  })

  it("doesn't take the handler that started a deadlocked goroutine for the holder", async () => {
    const { report, findLine } = await gradeEdited('3.3', [
      [
        'for range time.Tick(gossipInterval) {',
        '$&\n\t\t\ts.mu.Lock() // ticks\n\t\t\tdefer s.mu.Unlock()\n\t\t\tcontinue',
      ],
    ])
    expect(report).toContain(`waiting for a mutex at main.go:${findLine('// ticks')}.`)
    expect(report).not.toContain('starts, and locks a mutex')
  })

  it('shows the Lock around a function literal that locks again', async () => {
    const { report, findLine } = await gradeEdited('4.1', [
      [/(add\(elements .*\n\ts\.mu\.Lock\(\))(\n.*\n)/, '$1 // holds$2\tfunc() {\n\t\ts.list()\n\t}()\n'],
    ])
    expect(report).toContain(`locks a mutex at main.go:${findLine('// holds')}.`)
  })

  it("notes a deletion from the library's list of nodes", async () => {
    const { report } = await gradeEdited('2.1', [
      [
        /var pool \[\]string.*?\n\t\}\n/s,
        'pool := slices.DeleteFunc(s.node.NodeIDs(), func(id string) bool { return id == s.node.ID() || id == src })\n',
      ],
    ])
    expect(report).toContain("NodeIDs() isn't a copy")
  })

  it('notes an unexported field of a message', async () => {
    const { report, findLine } = await gradeEdited('4.3', [
      [/Node +string +`json:"node"`/, 'origin string'],
      ['e.Node > current.Node', 'e.origin > current.origin'],
      ['Node: s.node.ID()', 'origin: s.node.ID()'],
    ])
    expect(report).toContain(`${findLine('origin string')} origin string unexported, so JSON skips it`)
  })

  it('comes without waiting for a runaway to be rerun', { timeout: 240_000 }, async () => {
    const { report } = await gradeEdited('2.3', [
      [/interval := .*/, 'interval := time.Duration(req.GossipIntervalMs)'],
    ])
    expect(report).toContain('started two rounds 1 ms apart')
  })
})
