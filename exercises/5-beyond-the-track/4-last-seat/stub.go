// Task 5.4: Implement a Bounded Counter with Escrow
//
// Read the task with: npx workbench show 5.4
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

	// n.ID() and n.NodeIDs() are empty until init arrives, so start any timers
	// here. The library sends the reply.
	n.Handle("init", func(msg maelstrom.Message) error {
		return nil
	})

	n.Handle("open", func(msg maelstrom.Message) error {
		var req struct {
			Seats int `json:"seats"`
		}
		if err := json.Unmarshal(msg.Body, &req); err != nil {
			return err
		}

		// TODO: replace the error below with this reply:
		//	return n.Reply(msg, map[string]any{"type": "open_ok"})
		return maelstrom.NewRPCError(maelstrom.NotSupported,
			"Not written yet: handle open.")
	})

	n.Handle("buy", func(msg maelstrom.Message) error {
		// TODO: replace the error below with this reply:
		//	return n.Reply(msg, map[string]any{"type": "buy_ok"})
		// To reject the request:
		//	return maelstrom.NewRPCError(maelstrom.PreconditionFailed, "…")
		return maelstrom.NewRPCError(maelstrom.NotSupported,
			"Not written yet: handle buy.")
	})

	n.Handle("left", func(msg maelstrom.Message) error {
		// TODO: replace the error below with this reply:
		//	return n.Reply(msg, map[string]any{
		//		"type": "left_ok",
		//		"left": 0,
		//	})
		return maelstrom.NewRPCError(maelstrom.NotSupported,
			"Not written yet: handle left.")
	})

	n.Handle("sales", func(msg maelstrom.Message) error {
		// TODO: decode and handle this message from a peer. It needs no reply.
		return nil
	})

	// Run fails on a message that has no handler. That includes a peer's reply
	// to n.Send, so use n.RPC for a message that gets a reply. n.RPC and n.Reply
	// round integers above 2^53, so send a 64-bit hash as a string.
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}
