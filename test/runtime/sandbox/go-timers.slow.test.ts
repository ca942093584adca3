import { describe, expect, it } from 'vitest'
import { runBundle } from '../../../lib/rules/grader/run-plans.ts'
import { fullMeshTopology } from '../../../lib/rules/scenarios/topologies.ts'
import { hasGoToolchain } from '../../../lib/runtime/build/go-command.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { createPlan, request } from '../../support/run.ts'
import { setUpHarness } from './harness.ts'

const harness = await setUpHarness()

/** Sends a `tick` every 100 ms. When it gets the topology, it pings its neighbors, and logs each round trip. */
const source = `package main

import ("bufio"; "encoding/json"; "fmt"; "os"; "time")

type body = map[string]any

func main() {
	var id string
	var pingedAt time.Time
	send := func(dest any, payload body) {
		json.NewEncoder(os.Stdout).Encode(body{"src": id, "dest": dest, "body": payload})
	}
	go func() {
		for range time.Tick(100 * time.Millisecond) {
			send("n1", body{"type": "tick"})
		}
	}()
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		var m struct { Src, Dest string; Body body }
		json.Unmarshal(input.Bytes(), &m)
		id = m.Dest
		switch m.Body["type"] {
		case "topology":
			pingedAt = time.Now()
			for _, neighbor := range m.Body["topology"].(body)[id].([]any) {
				send(neighbor, body{"type": "ping"})
			}
		case "ping":
			send(m.Src, body{"type": "pong"})
		case "pong":
			fmt.Fprintln(os.Stderr, time.Since(pingedAt).Round(time.Millisecond))
		}
		if m.Body["msg_id"] != nil {
			send(m.Src, body{"type": m.Body["type"].(string) + "_ok", "in_reply_to": m.Body["msg_id"]})
		}
	}
}`

async function run(overrides: Partial<Plan>): Promise<Trace> {
  const { observe: _, ...plan } = createPlan({
    topology: fullMeshTopology(3),
    latency: { kind: 'constant', ms: 150 },
    contract: {},
    until: 500,
    ...overrides,
  })
  const [trace] = await runBundle(harness.sandbox, await harness.bundle(source, 'main.go'), [plan])
  expect(trace?.end.kind).toBe('finished')
  return trace as Trace
}

/** The kinds of event that caused the messages of this type. */
function listCauses({ events }: Trace, type: string) {
  const sends = events.filter((event) => event.kind === 'send').filter(({ body }) => body.type === type)
  return [...new Set(sends.map(({ cause = -1 }) => events[cause]?.kind))]
}

// The first build is slow, because it also compiles the standard library.
describe.skipIf(!(await hasGoToolchain()))("a Go node's timer", { timeout: 600_000 }, () => {
  const everyMs = Array.from({ length: 300 }, (_, at) => request(at, 'n2', 'hello', `c${at + 1}`))
  const paused: Partial<Plan> = {
    faults: [{ kind: 'pause', node: 'n2', from: 50, to: 420 }],
    operations: [request(60, 'n2', 'hello')],
  }

  it.each<[string, Partial<Plan>]>([
    ['during startup', { startSpreadMs: 1000 }],
    ['in the same millisecond', { operations: everyMs }],
    ['after a pause', paused],
  ])('runs apart from a message that arrives %s', async (_, overrides) => {
    const trace = await run(overrides)
    expect(listCauses(trace, 'tick')).toEqual(['timer'])
    expect(listCauses(trace, 'pong')).toEqual(['deliver'])
  })

  it("doesn't distort a round trip at startup", async () => {
    const { events } = await run({ startSpreadMs: 1000 })
    expect(events.flatMap((event) => (event.kind === 'log' ? event.text : []))).toEqual(
      Array(6).fill('300ms'),
    )
  })

  it('can crash the node before it gets that message', async () => {
    const { events } = await run({
      ...paused,
      faults: [...(paused.faults ?? []), { kind: 'crash-after-sending', node: 'n2', from: 55, type: 'tick' }],
    })
    expect(events.filter((event) => 'dest' in event && event.src === 'c1')).toMatchObject([
      { kind: 'send' },
      { kind: 'drop', reason: 'crashed' },
    ])
  })
})
