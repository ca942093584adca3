// Task 2.5: Tune Gossip Parameters for Maelstrom Broadcast
//
// Read the task with: npx workbench show 2.5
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

	n.Handle("configure", func(msg maelstrom.Message) error {
		var req struct {
			Fanout           int     `json:"fanout"`
			GossipIntervalMs float64 `json:"gossip_interval_ms"`
		}
		if err := json.Unmarshal(msg.Body, &req); err != nil {
			return err
		}

		// TODO: replace the error below with this reply:
		//	return n.Reply(msg, map[string]any{"type": "configure_ok"})
		return maelstrom.NewRPCError(maelstrom.NotSupported,
			"Not written yet: change the fanout and the interval.")
	})

	n.Handle("gossip_sync", func(msg maelstrom.Message) error {
		// TODO: decode and handle this message from a peer. It needs no reply.
		return nil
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
			"Not written yet: handle broadcast.")
	})

	n.Handle("gossip_stats", func(msg maelstrom.Message) error {
		// TODO: fill in the reply from this node's state.
		return n.Reply(msg, map[string]any{
			"type":                 "gossip_stats_ok",
			"broadcasts_received":  0,
			"gossip_messages_sent": 0,
			"messages_per_op":      0.0,
			"unique_messages":      0,
		})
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
