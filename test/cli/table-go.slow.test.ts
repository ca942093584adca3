import { expect, it } from 'vitest'
import { hasGoToolchain } from '../../lib/runtime/build/go-command.ts'
import { expectSuccess } from './in-process.ts'
import { createTempDir } from './workbench.ts'

const neverGossips = `package main

import (
	"encoding/json"
	"os"
)

func main() {
	elements := []int{}
	for input := json.NewDecoder(os.Stdin); ; {
		var request struct {
			Src, Dest string
			Body      struct {
				Type    string
				ID      int \`json:"msg_id"\`
				Element int
			}
		}
		if err := input.Decode(&request); err != nil {
			panic(err)
		}
		body := map[string]any{"type": request.Body.Type + "_ok", "in_reply_to": request.Body.ID}
		switch request.Body.Type {
		case "add":
			elements = append(elements, request.Body.Element)
		case "read":
			body["elements"] = elements
		}
		json.NewEncoder(os.Stdout).Encode(map[string]any{"src": request.Dest, "dest": request.Src, "body": body})
	}
}
`

it.skipIf(!(await hasGoToolchain()))('gives a Go node a table', { timeout: 600_000 }, async () => {
  const cwd = createTempDir({ 'go.mod': 'module gset\n\ngo 1.21\n', 'main.go': neverGossips })
  expect(await expectSuccess('table 4.1 --file main.go', { cwd })).toMatch(
    /with only 7\..*\n +102 +7 +8 +9 +add 9 at n3\n.*of merging +9\n/s,
  )
})
