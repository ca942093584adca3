import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { describeLoggedError } from '../../../lib/grading/checks/requests/logged-error.ts'
import { getExitReason } from '../../../lib/grading/grade/exit-reason.ts'
import { type BundleResult, bundleProgram } from '../../../lib/runtime/sandbox/bundle.ts'
import { Sandbox } from '../../../lib/runtime/sandbox/sandbox.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { indexTrace } from '../../../lib/simulator/trace/trace-index.ts'
import { broadcast, createPlan, read, request } from '../../support/run.ts'

/** Where there is no toolchain these tests have nothing to build with. */
const hasGo = (() => {
  try {
    return execFileSync('go', ['version']).length > 0
  } catch {
    return false
  }
})()

const folder = mkdtempSync(path.join(tmpdir(), 'gossip-workbench-go-'))
let sandbox: Sandbox
beforeAll(() => {
  sandbox = new Sandbox(path.join(findPackageRoot(), 'dist'), 1)
})
afterAll(() => {
  sandbox.close()
  rmSync(folder, { recursive: true, force: true })
})

const node = `package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"math/rand"
	"os"
	"sync"
	"time"
)

type message struct {
	Src  string         \`json:"src"\`
	Dest string         \`json:"dest"\`
	Body map[string]any \`json:"body"\`
}

func main() {
	var id string
	known := []any{}
	input := bufio.NewScanner(os.Stdin)
	for input.Scan() {
		var m message
		if err := json.Unmarshal(input.Bytes(), &m); err != nil {
			panic(err)
		}
		reply := func(body map[string]any) {
			body["in_reply_to"] = m.Body["msg_id"]
			line, _ := json.Marshal(message{id, m.Src, body})
			fmt.Println(string(line))
		}
		switch m.Body["type"] {
		case "init":
			id = m.Body["node_id"].(string)
			reply(map[string]any{"type": "init_ok"})
		case "broadcast":
			known = append(known, m.Body["message"])
			reply(map[string]any{"type": "broadcast_ok"})
		case "read":
			reply(map[string]any{"type": "read_ok", "messages": known})
		case "sleep":
			go func() {
				time.Sleep(time.Duration(rand.Intn(1000)) * time.Millisecond)
				reply(map[string]any{"type": "sleep_ok", "at": time.Now().UnixMilli()})
			}()
		case "stall":
			var held sync.RWMutex
			held.Lock()
			go func() { held.RLock() }()
		case "index":
			fmt.Println(known[len(known)+3])
		case "exit":
			fmt.Fprintln(os.Stderr, "no more")
			os.Exit(3)
		case "lock":
			var lock sync.Mutex
			lock.Lock()
			lock.Lock()
		}
	}
}
`
const lineOf = (text: string) => node.slice(0, node.indexOf(text)).split('\n').length

describe.skipIf(!hasGo)('a node written in Go', { timeout: 600_000 }, () => {
  const file = path.join(folder, 'main.go')
  let bundled: BundleResult | undefined

  async function ran(...operations: ReturnType<typeof request>[]): Promise<Trace> {
    writeFileSync(file, node)
    bundled ??= await bundleProgram(file)
    if (bundled.kind === 'build-error') throw new Error(bundled.problem.message)
    const traces: Trace[] = []
    await sandbox.run(bundled.bundle, [createPlan({ operations, until: 6000 })], (trace) =>
      traces.push(trace),
    )
    return traces[0] as Trace
  }

  // The toolchain compiles its library for WebAssembly when that is first asked of it.
  it('runs unchanged, on the clock and the dice of the simulation', async () => {
    const operations = [
      broadcast(0, 'n1', 'ü'),
      read(10, 'n1'),
      request(20, 'n1', 'sleep'),
      request(20, 'n2', 'sleep', 'c3'),
    ]
    const first = await ran(...operations)
    expect(first.end).toMatchObject({ kind: 'finished' })
    const answers = first.events.flatMap((event) =>
      event.kind === 'send' && /c[123]/.test(event.dest) ? [event] : [],
    )
    expect(answers.map(({ body }) => body)).toMatchObject([
      { type: 'broadcast_ok', in_reply_to: 1 },
      { type: 'read_ok', messages: ['ü'] },
      { type: 'sleep_ok' },
      { type: 'sleep_ok' },
    ])
    for (const { at, body } of answers.slice(2)) expect(body.at).toBe(Date.UTC(2026, 0, 1) + Math.floor(at))
    expect(answers[2]?.at).not.toBe(answers[3]?.at)
    expect(first.events.filter(({ kind }) => kind === 'learn')).toMatchObject([
      { node: 'n1', value: 'ü', at: 0 },
    ])
    // Nodes of the second run are instances that the first has left.
    expect(await ran(...operations)).toEqual(first)
  })

  it.each([
    ['index', 'known[len(known)+3]', 'n1 panicked: runtime error: index out of range [3] with length 0'],
    ['exit', 'os.Exit(3)', 'n1 called os.Exit(3), after it said: no more'],
    ['lock', 'lock.Lock()\n\t\t}', 'n1 ended: all goroutines are asleep - deadlock!'],
  ])('ends with a sentence and the line on "%s"', async (type, place, sentence) => {
    const { end } = await ran(request(5, 'n1', type))
    expect(getExitReason(end, file)?.problem).toBe(
      `main.go:${lineOf(place)}:1: ${sentence}. That was at 5 ms of simulated time.`,
    )
  })

  it('is told where one goroutine is blocked while the others go on', async () => {
    const trace = await ran(request(5, 'n1', 'stall'), read(4950, 'n1', 'c3'))
    const [stalled, later] = indexTrace(trace).operations.filter(({ client }) => client !== 'c0')
    expect(stalled && describeLoggedError(trace, stalled)).toEqual([
      expect.stringContaining(
        `main.go:${lineOf('held.RLock')}: a goroutine is blocked in sync.RWMutex.RLock`,
      ),
    ])
    expect(later?.reply?.body.type).toBe('read_ok')
  })

  it('is told where it does not build', async () => {
    writeFileSync(file, node.replace('var id string', 'var id int'))
    expect(await bundleProgram(file)).toMatchObject({
      kind: 'build-error',
      problem: {
        message: expect.stringMatching(/^main\.go:\d+:\d+: cannot use .*\. Also main\.go:\d+:\d+: .*\.$/),
      },
    })
  })
})
