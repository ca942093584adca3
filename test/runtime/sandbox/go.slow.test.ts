import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { hasGoToolchain } from '../../../lib/runtime/build/go-command.ts'
import { bundleProgram } from '../../../lib/runtime/kinds/bundle.ts'
import type { Bundle } from '../../../lib/runtime/program/bundle.ts'
import { Sandbox } from '../../../lib/runtime/sandbox/sandbox.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { indexTrace } from '../../../lib/simulator/trace/trace-index.ts'
import { createTempDir } from '../../cli/workbench.ts'
import { broadcast, createPlan, read, request } from '../../support/run.ts'
import { bundleOrThrow, setUpHarness } from './harness.ts'
import { createStartRunner } from './start-runner.ts'

const folder = createTempDir()
/** Either of the first two would crash the Go runtime. */
const env = { GOMAXPROCS: '4', HUGE: 'x'.repeat(20_000), MODE: 'ids' }
let sandbox: Sandbox
beforeAll(() => {
  sandbox = new Sandbox(path.join(findPackageRoot(), 'dist'), 1, { env })
})
afterAll(() => sandbox.close())
const { runSource } = createStartRunner(await setUpHarness())

const source = `package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"log"
	"math/rand"
	"os"
	"strings"
	"sync"
	"time"
)

type message struct {
	Src  string         \`json:"src"\`
	Dest string         \`json:"dest"\`
	Body map[string]any \`json:"body"\`
}

func main() {
	startedAt := time.Now().UnixNano()
	var id string
	known := []any{}
	input := bufio.NewScanner(os.Stdin)
	input.Buffer(make([]byte, 4<<20), 4<<20)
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
			for i := 0; i < 100; i++ {
				time.Now()
			}
			reply(map[string]any{"type": "read_ok", "messages": known})
		case "sleep":
			go func() {
				time.Sleep(time.Duration(rand.Intn(1000)) * time.Millisecond)
				reply(map[string]any{"type": "sleep_ok", "at": time.Now().UnixMilli()})
			}()
		case "process":
			nanos := []string{fmt.Sprint(startedAt), fmt.Sprint(time.Now().UnixNano()), fmt.Sprint(time.Now().UnixNano())}
			reply(map[string]any{"type": "process_ok", "pid": os.Getpid(), "nanos": nanos, "mode": os.Getenv("MODE")})
		case "long":
			reply(map[string]any{"type": "long_ok", "text": strings.Repeat("€", 50_000)})
		case "stray":
			for {
				json.NewEncoder(os.Stdout).Encode(message{id, "n99", map[string]any{"type": "stray"}})
			}
		case "fatal":
			go log.New(os.Stderr, "", 0).Fatal("no config")
		case "index":
			fmt.Println(known[len(known)+3])
		case "exit":
			fmt.Fprintln(os.Stderr, "fatal")
			os.Exit(3)
		case "lock":
			var lock sync.Mutex
			lock.Lock()
			lock.Lock()
		}
	}
}
`
const lineOf = (text: string) => source.slice(0, source.indexOf(text)).split('\n').length

// The first build is slow, because it also compiles the standard library.
describe.skipIf(!(await hasGoToolchain()))('a Go node', { timeout: 600_000 }, () => {
  const file = path.join(folder, 'main.go')
  let bundle: Bundle | undefined

  async function run(...operations: ReturnType<typeof request>[]): Promise<Trace> {
    writeFileSync(file, source)
    bundle ??= await bundleOrThrow(file)
    const traces: Trace[] = []
    await sandbox.run(bundle, [createPlan({ operations, until: 6000 })], (trace) => traces.push(trace))
    return traces[0] as Trace
  }

  it('runs unmodified on the simulated clock and RNG', async () => {
    const operations = [
      broadcast(0, 'n1', 'ü'),
      read(10, 'n1'),
      request(20, 'n1', 'sleep'),
      request(20, 'n2', 'sleep', 'c3'),
    ]
    const first = await run(...operations)
    expect(first.end).toMatchObject({ kind: 'finished' })
    const replies = first.events.flatMap((event) =>
      event.kind === 'send' && /c[123]/.test(event.dest) ? [event] : [],
    )
    expect(replies.map(({ body }) => body)).toMatchObject([
      { type: 'broadcast_ok', in_reply_to: 1 },
      { type: 'read_ok', messages: ['ü'] },
      { type: 'sleep_ok' },
      { type: 'sleep_ok' },
    ])
    for (const { at, body } of replies.slice(2)) expect(body.at).toBe(Date.UTC(2026, 0, 1) + Math.floor(at))
    expect(replies[2]?.at).not.toBe(replies[3]?.at)
    expect(first.events.filter(({ kind }) => kind === 'learn')).toMatchObject([
      { node: 'n1', value: 'ü', at: 0 },
    ])
    // The second run reuses the first run's WebAssembly instances.
    expect(await run(...operations)).toEqual(first)
  })

  it('has its own pid, the environment, and a clock that never repeats', async () => {
    const trace = await run(request(20, 'n1', 'process'), request(20, 'n2', 'process', 'c3'))
    const replies = indexTrace(trace).operations.flatMap(({ reply }) => reply?.body ?? [])
    expect(replies.map(({ mode }) => mode)).toEqual(['ids', 'ids'])
    expect(new Set(replies.map(({ pid }) => pid)).size).toBe(2)
    expect(new Set(replies.flatMap(({ nanos }) => nanos)).size).toBe(6)
    expect(JSON.stringify(trace.plan)).not.toContain('MODE')
  })

  it("doesn't gain time from reading its clock during our reads", async () => {
    const burst = Array.from({ length: 50 }, (_, index) => request(20, 'n1', 'process', `c${index + 1}`))
    const { operations } = indexTrace(await run(...burst))
    const nanos = operations.flatMap(({ reply }) => reply?.body.nanos ?? []).at(-1) as string
    expect(Number(BigInt(nanos) / 1_000_000n)).toBe(Date.UTC(2026, 0, 1) + 20)
  })

  it('continues in a live run while a goroutine sleeps', async () => {
    const whole = await run(request(20, 'n1', 'sleep'), broadcast(30, 'n2', 7, 'c3'))
    const live = sandbox.openLiveRun(bundle as Bundle)
    const first = await live.runTo({
      ...whole.plan,
      operations: whole.plan.operations.slice(0, 1),
      until: 21,
    })
    const second = await live.runTo(whole.plan)
    live.close()
    expect(second).toEqual(whole)
    expect(second.events[0]).toBe(first.events[0])
  })

  it.each([
    ['index', 'known[len(known)+3]', /^n1 .*index out of range \[3\] with length 0$/],
    ['lock', 'lock.Lock()\n\t\t}', /^n1 .*all goroutines are asleep - deadlock$/],
  ])('reports the error and line when "%s" crashes it', async (type, snippet, pattern) => {
    const { end } = await run(request(5, 'n1', type))
    const location = { file: 'main.go', line: lineOf(snippet) }
    expect(end).toMatchObject({ kind: 'threw', at: 5, location, error: expect.stringMatching(pattern) })
  })

  it.each([
    ['exit', /^n1 .*code 3.*fatal$/],
    ['fatal', /^n1 .*code 1.*no config$/],
  ])('reports the exit code and the last log line after "%s"', async (type, pattern) => {
    const { end } = await run(request(5, 'n1', type))
    expect(end).toMatchObject({ kind: 'threw', at: 5, error: expect.stringMatching(pattern) })
  })

  it.each(['index', 'exit', 'lock', 'stray'])(
    'runs the same on an instance that "%s" has aborted',
    async (type) => {
      const operations = [
        broadcast(0, 'n1', 7),
        request(20, 'n1', 'sleep'),
        request(30, 'n1', 'process', 'c3'),
      ]
      const expected = await run(...operations)
      const aborted = await run(request(5, 'n1', type))
      expect(aborted.end.kind).not.toBe('finished')
      expect((await run(request(5, 'n1', type))).events).toEqual(aborted.events)
      expect(await run(...operations)).toEqual(expected)
    },
  )

  it("doesn't keep a copy of its 4 MB input buffer for every read", async () => {
    const trace = await run(...Array.from({ length: 300 }, (_, index) => read(index, 'n1', `c${index + 1}`)))
    expect(trace.end).toMatchObject({ kind: 'finished' })
  })

  it('writes a line that takes several writes, which split its characters', async () => {
    const { operations } = indexTrace(await run(request(5, 'n1', 'long')))
    expect(operations.at(-1)?.reply?.body.text).toBe('€'.repeat(50_000))
  })

  it('reports the location of every compile error', async () => {
    writeFileSync(file, source.replace('var id string', 'var id int'))
    expect(await bundleProgram(file)).toMatchObject({
      kind: 'build-error',
      error: {
        message: expect.stringMatching(/^main\.go:\d+:\d+: cannot use .* main\.go:\d+:\d+: /),
      },
    })
  })

  it('keeps tickers out of phase', async () => {
    const source = `package main
      import ("bufio"; "encoding/json"; "fmt"; "os"; "time")
      func main() {
        var init struct { Src, Dest string; Body map[string]any }
        line, _ := bufio.NewReader(os.Stdin).ReadBytes('\\n')
        json.Unmarshal(line, &init)
        body := map[string]any{"type": "init_ok", "in_reply_to": init.Body["msg_id"]}
        json.NewEncoder(os.Stdout).Encode(map[string]any{"src": init.Dest, "dest": init.Src, "body": body})
        for ticks := time.Tick(200 * time.Millisecond); ; <-ticks {
          fmt.Fprintln(os.Stderr, time.Now().UnixMilli())
        }
      }`
    const lastTicks = (await runSource(source, {}, 'main.go')).map((logs) =>
      logs.slice(-2).map(({ at }) => at),
    )
    for (const [previous = 0, last = 0] of lastTicks) expect(last - previous).toBeCloseTo(200, -1)
    expect(new Set(lastTicks.map(([at = 0]) => Math.round(at) % 200)).size).toBe(5)
  })
})
