// Task 3.2: Handle Tree Node Failure with Direct Fallback
//
// Read the task with: npx workbench show 3.2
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

	n.Handle("topology", func(msg maelstrom.Message) error {
		var req struct {
			Topology map[string][]string `json:"topology"`
		}
		if err := json.Unmarshal(msg.Body, &req); err != nil {
			return err
		}

		// TODO: if the task needs them, keep the neighbors in req.Topology[n.ID()].
		return n.Reply(msg, map[string]any{"type": "topology_ok"})
	})

	n.Handle("broadcast", func(msg maelstrom.Message) error {
		var req struct {
			Message int `json:"message"`
		}
		if err := json.Unmarshal(msg.Body, &req); err != nil {
			return err
		}

		// TODO: replace the error below with this reply:
		//	return n.Reply(msg, map[string]any{"type": "broadcast_ok"})
		return maelstrom.NewRPCError(maelstrom.NotSupported,
			"Not written yet: store the value, forward it along the tree, and ack it.")
	})

	n.Handle("broadcast_ack", func(msg maelstrom.Message) error {
		// TODO: decode and handle this message from a peer. It needs no reply.
		return nil
	})

	n.Handle("tree_info", func(msg maelstrom.Message) error {
		// TODO: fill in the reply from this node's state.
		return n.Reply(msg, map[string]any{
			"type":      "tree_info_ok",
			"neighbors": []string{},
		})
	})

	n.Handle("read", func(msg maelstrom.Message) error {
		// TODO: fill in the reply from this node's state.
		return n.Reply(msg, map[string]any{
			"type":     "read_ok",
			"messages": []int{},
		})
	})

	// Run fails on a message that has no handler. That includes a peer's reply
	// to n.Send, so use n.RPC for a message that gets a reply. n.RPC and n.Reply
	// round integers above 2^53, so send a 64-bit hash as a string.
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}
