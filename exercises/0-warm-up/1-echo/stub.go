// Task 0.1: Echo What You Are Sent
//
// Read the task with: npx workbench show 0.1
// Where it says that the stub supplies a handler, this stub has a TODO.
// The Go API is documented in ../../.workbench/types/go-api.md.
package main

import (
	"encoding/json"
	"log"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

func main() {
	n := maelstrom.NewNode()

	// Each message is handled in its own goroutine, so guard any state that you
	// declare here with a sync.Mutex.

	n.Handle("echo", func(msg maelstrom.Message) error {
		var req struct {
			Echo any `json:"echo"`
		}
		if err := json.Unmarshal(msg.Body, &req); err != nil {
			return err
		}

		// TODO: replace the error below with this reply:
		//	return n.Reply(msg, map[string]any{
		//		"type": "echo_ok",
		//		"echo": nil,
		//	})
		return maelstrom.NewRPCError(maelstrom.NotSupported,
			"Not written yet: reply with an \"echo_ok\" that contains the same value.")
	})

	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}
