import { describe, expect, it } from 'vitest'
import { hasGoToolchain } from '../../../../lib/runtime/build/go-command.ts'
import { runWorkbench } from '../../../cli/in-process.ts'
import { collapseWhitespace, createTempDir } from '../../../cli/workbench.ts'

const files = {
  'go.mod': 'module example.com/my-node\n\ngo 1.21\n',
  'gate/gate.go': `package gate

import "sync/atomic"

type Gate struct{ IsOpen atomic.Bool }

//go:noinline
func (g *Gate) Wait() {
	for !g.IsOpen.Load() {
	}
}
`,
  'main.go': `package main

import (
	"encoding/json"
	"os"

	"example.com/my-node/gate"
)

func main() {
	var ready gate.Gate
	go ready.Wait()
	for in := json.NewDecoder(os.Stdin); ; {
		var m struct {
			Src, Dest string
			Body      map[string]any
		}
		if in.Decode(&m) != nil {
			return
		}
		ready.IsOpen.Store(true)
		body := map[string]any{"type": m.Body["type"].(string) + "_ok", "in_reply_to": m.Body["msg_id"], "echo": m.Body["echo"]}
		json.NewEncoder(os.Stdout).Encode(map[string]any{"src": m.Dest, "dest": m.Src, "body": body})
	}
}
`,
}
const cwd = createTempDir(files)

describe.skipIf(!(await hasGoToolchain()))('a goroutine that busy-waits', () => {
  it.concurrent.each([
    [
      'test -w echo --node-count 2 --time-limit 1 --bin main.go',
      'The cluster had 2 nodes.',
      'test --workload echo --node-count 2 --time-limit 1 --real --bin main.go',
    ],
    ['grade 0.1 --file main.go', 'The cluster had 1 node.', 'grade 0.1 --file main.go --real'],
  ])('gets no verdict from %s, and a command that can judge it', async (command, size, suggested) => {
    const { stdout, code } = await runWorkbench(command, { cwd })
    expect(code).toBe(3)
    expect(collapseWhitespace(stdout)).toMatch(/No verdict.* gate\.Gate\.Wait\b/)
    expect(collapseWhitespace(stdout)).toContain('ran for 10 seconds without blocking')
    expect(collapseWhitespace(stdout)).toContain(size)
    expect(stdout).toContain(`npx workbench ${suggested}\n`)
  })

  it('is preempted with grade --real', async () => {
    // Exiting at the first request shows that `init` was handled, without a whole grading in real time.
    const { stdout } = await runWorkbench('grade 0.1 --file main.go --real', {
      cwd: createTempDir({
        ...files,
        'main.go': files['main.go'].replace('ready.IsOpen', 'if m.Src != "c0" { os.Exit(7) }; ready.IsOpen'),
      }),
    })
    expect(collapseWhitespace(stdout)).toMatch(/in real time.*exited with code 7/)
  })
})
