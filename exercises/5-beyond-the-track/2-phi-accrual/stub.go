// Task 5.2: Implement a Phi Accrual Failure Detector
//
// Read the task with: npx workbench show 5.2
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

	n.Handle("heartbeats", func(msg maelstrom.Message) error {
		// TODO: decode and handle this message from a peer. It needs no reply.
		return nil
	})

	n.Handle("suspicion", func(msg maelstrom.Message) error {
		var req struct {
			Threshold float64 `json:"threshold"`
			Model     string  `json:"model"` // optional
		}
		if err := json.Unmarshal(msg.Body, &req); err != nil {
			return err
		}

		// TODO: replace the error below with this reply:
		//	return n.Reply(msg, map[string]any{
		//		"type":     "suspicion_ok",
		//		"phi":      map[string]float64{},
		//		"suspects": []string{},
		//	})
		return maelstrom.NewRPCError(maelstrom.NotSupported,
			"Not written yet: compute φ for each peer and list the suspects.")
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
