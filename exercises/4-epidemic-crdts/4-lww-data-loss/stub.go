// Task 4.4: Demonstrate LWW Data Loss with Version Vectors
//
// Read the task with: npx workbench show 4.4
// Where it says that the stub supplies a handler, this stub has a TODO.
// The Go API is documented in ../../.workbench/types/go-api.md.
package main

import (
	"encoding/json"
	"log"
	"math/rand"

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

	n.Handle("set_mode", func(msg maelstrom.Message) error {
		var req struct {
			Mode string `json:"mode"`
		}
		if err := json.Unmarshal(msg.Body, &req); err != nil {
			return err
		}

		// TODO: apply the request to this node's state.
		return n.Reply(msg, map[string]any{"type": "set_mode_ok"})
	})

	n.Handle("vv_write", func(msg maelstrom.Message) error {
		var req struct {
			Key     string         `json:"key"`
			Value   any            `json:"value"`
			Context map[string]int `json:"context"`
		}
		if err := json.Unmarshal(msg.Body, &req); err != nil {
			return err
		}

		// TODO: replace the error below with this reply:
		//	return n.Reply(msg, map[string]any{
		//		"type": "vv_write_ok",
		//		"vc":   map[string]int{},
		//	})
		return maelstrom.NewRPCError(maelstrom.NotSupported,
			"Not written yet: handle vv_write.")
	})

	n.Handle("vv_read", func(msg maelstrom.Message) error {
		var req struct {
			Key string `json:"key"`
		}
		if err := json.Unmarshal(msg.Body, &req); err != nil {
			return err
		}

		// TODO: if this node has the key, reply:
		//	return n.Reply(msg, map[string]any{
		//		"type":   "vv_read_ok",
		//		"values": []map[string]any{},
		//		// Each item of "values" has "value" and "vc".
		//		// See the task for "context".
		//	})
		return maelstrom.NewRPCError(maelstrom.KeyDoesNotExist, "Key not found")
	})

	// Run fails on a message that has no handler. That includes a peer's reply
	// to n.Send, so use n.RPC for a message that gets a reply. n.RPC and n.Reply
	// round integers above 2^53, so send a 64-bit hash as a string.
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

// pickPeers picks count different peers at random, or all of them if there are
// fewer.
func pickPeers(n *maelstrom.Node, count int) []string {
	var peers []string
	ids := n.NodeIDs()
	for _, i := range rand.Perm(len(ids)) {
		if ids[i] != n.ID() && len(peers) < count {
			peers = append(peers, ids[i])
		}
	}
	return peers
}
