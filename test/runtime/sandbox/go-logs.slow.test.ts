import { readFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { runBundle } from '../../../lib/rules/grader/run-plans.ts'
import { hasGoToolchain } from '../../../lib/runtime/build/go-command.ts'
import type { Bundle } from '../../../lib/runtime/program/bundle.ts'
import type { Json } from '../../../lib/simulator/protocol/message.ts'
import { type Plan, withLibraryLogs } from '../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { createPlan } from '../../support/run.ts'
import { getLogs, setUpHarness } from './harness.ts'

const harness = await setUpHarness()

const source = `package main

import (
	"encoding/json"
	"fmt"
	"log"
	"log/slog"
	"os"
	"strings"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

func main() {
	log.SetFlags(0)
	n := maelstrom.NewNode()
	var req struct {
		Count int
		Path  string
	}
	on := func(name string, act func(msg maelstrom.Message)) {
		n.Handle(name, func(msg maelstrom.Message) error {
			json.Unmarshal(msg.Body, &req)
			act(msg)
			return n.Reply(msg, map[string]any{"type": name + "_ok"})
		})
	}
	on("count", func(maelstrom.Message) {
		for i := range req.Count {
			log.Print(i)
		}
	})
	on("mimic", func(msg maelstrom.Message) {
		log.Print("Sent 3 values")
		log.Printf("Received %s", msg)
	})
	on("open", func(maelstrom.Message) {
		file, _ := os.OpenFile(req.Path, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
		log.SetOutput(file)
	})
	on("slog", func(maelstrom.Message) { slog.SetDefault(slog.New(slog.NewJSONHandler(os.Stderr, nil))) })
	on("exit", func(maelstrom.Message) { os.Exit(2) })
	on("mutter", func(maelstrom.Message) { fmt.Fprint(os.Stderr, "no newline"); os.Exit(2) })
	on("batch", func(maelstrom.Message) {
		n.Send("n2", map[string]any{"type": "gossip", "text": strings.Repeat("é", req.Count)})
	})
	n.Handle("gossip", func(maelstrom.Message) error { return nil })
	n.Run()
}
`

type Request = { type: string; [field: string]: Json }

function planRequests(...bodies: Request[]): Plan {
  const operations = bodies.map((body, index) => ({ at: 10 * index, client: 'c1', node: 'n1', body }))
  const { observe: _, ...plan } = createPlan({ operations, until: 20_000, contract: {} })
  return plan
}

describe.skipIf(!(await hasGoToolchain()))("a node with Maelstrom's Go library", { timeout: 600_000 }, () => {
  let bundle: Bundle | undefined

  async function runPlan(plan: Plan): Promise<Trace> {
    for (const name of ['go.mod', 'go.sum'])
      harness.write(name, readFileSync(path.join(import.meta.dirname, '../../programs/heavy', name), 'utf8'))
    bundle ??= await harness.bundle(source, 'main.go')
    return (await runBundle(harness.sandbox, bundle, [plan]))[0] as Trace
  }
  const run = (...bodies: Request[]) => runPlan(planRequests(...bodies))
  const getError = ({ end }: Trace) => (end.kind === 'threw' ? end.error : undefined)

  it('can use the whole limit for its own lines', async () => {
    const trace = await run(...Array.from({ length: 1000 }, () => ({ type: 'count', count: 1 })))
    expect(getLogs(trace)).toEqual(Array(1000).fill('0'))
    expect(trace.logCut).toBeUndefined()
  })

  it('is cut off after the limit, and no number of lines ends its run', async () => {
    const trace = await run({ type: 'count', count: 1000 }, { type: 'count', count: 101_000 })
    expect(trace).toMatchObject({ end: { kind: 'finished' }, logCut: { at: 10, limit: 1000, scope: 'run' } })
  })

  it("keeps its lines that resemble the library's", async () => {
    expect(getLogs(await run({ type: 'mimic' }))).toEqual([
      'Sent 3 values',
      expect.stringMatching(/^Received \{c1 n1 .*"mimic"/),
    ])
  })

  it("has the library's lines on request", async () => {
    const logs = getLogs(await runPlan(withLibraryLogs(planRequests({ type: 'count', count: 1 }))))
    expect(logs.slice(-3).map((line) => line.split(' ')[0])).toEqual(['Received', '0', 'Sent'])
  })

  it("hides the library's lines in slog's format", async () => {
    expect(getLogs(await run({ type: 'slog' }, { type: 'count', count: 1 }))).toEqual([
      expect.stringContaining('"msg":"0"'),
    ])
  })

  it.each([
    ['node.log', ['0', '1']],
    ['/dev/null', []],
  ])('logs to %s', async (file, logs) => {
    expect(getLogs(await run({ type: 'open', path: file }, { type: 'count', count: 2 }))).toEqual(logs)
  })

  it.each([
    [[{ type: 'exit' }], ''],
    [[{ type: 'count', count: 1500 }, { type: 'exit' }], ' after logging: 1499'],
    [
      [{ type: 'open', path: 'node.log' }, { type: 'count', count: 2 }, { type: 'exit' }],
      ' after logging: 1',
    ],
    [[{ type: 'mutter' }], ' after logging: no newline'],
  ])('has only its own line quoted after %j', async (requests, quote) => {
    expect(getError(await run(...(requests as Request[])))).toBe(`n1 exited with code 2${quote}`)
  })

  it('names the limit of 64 KiB only for a message that reaches it', async () => {
    const envelope = '{"id":4,"src":"n1","dest":"n2","body":{"text":"","type":"gossip"}}'.length
    const count = (65_536 - envelope) / 2
    expect(getError(await run({ type: 'batch', count: count - 1 }))).toBeUndefined()
    expect(getError(await run({ type: 'batch', count }))).toMatch(
      /^n2 exited with code 0\. The "gossip" message from n1 has 65,536 bytes, .* 64 KiB .* Split the batch/,
    )
  })

  it("doesn't advise splitting a client's request", async () => {
    expect(getError(await run({ type: 'count', text: 'x'.repeat(70_000) }))).toMatch(/64 KiB .* or more$/)
  })
})
