// Task 5.1: Implement SWIM Membership
//
// Read the task with: npx workbench show 5.1
// Where it says that the stub supplies a handler, this stub has a TODO.
// The Go API is documented in ../../.workbench/types/go-api.md.
package main

import (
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

	n.Handle("members", func(msg maelstrom.Message) error {
		// TODO: replace the error below with this reply:
		//	return n.Reply(msg, map[string]any{
		//		"type":    "members_ok",
		//		"members": []map[string]any{},
		//		// Each item of "members" has "node", "state", and "incarnation".
		//	})
		return maelstrom.NewRPCError(maelstrom.NotSupported,
			"Not written yet: return the membership list.")
	})

	// Run fails on a message that has no handler. That includes a peer's reply
	// to n.Send, so use n.RPC for a message that gets a reply. n.RPC and n.Reply
	// round integers above 2^53, so send a 64-bit hash as a string.
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}
