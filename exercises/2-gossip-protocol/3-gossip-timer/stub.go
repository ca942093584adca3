// Task 2.3: Add Periodic Gossip Rounds on a Timer
//
// Read the task with: npx workbench show 2.3
// The Go API is documented in ../../.workbench/types/go-api.md.
package main

import (
	"encoding/json"
	"log"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

type server struct {
	node *maelstrom.Node

	// Each message is handled in its own goroutine. mu guards the fields below.
	mu   sync.Mutex
	seen map[int]bool
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, seen: map[int]bool{}}
	n.Handle("init", s.handleInit)
	n.Handle("broadcast", s.handleBroadcast)
	n.Handle("configure", s.handleConfigure)
	n.Handle("gossip_sync", s.handleGossipSync)
	n.Handle("read", s.handleRead)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

// The node has no ID and no peers until init arrives, so start any timers
// here. The library sends the reply.
func (s *server) handleInit(msg maelstrom.Message) error {
	return nil
}

// A client sends a value to broadcast.
func (s *server) handleBroadcast(msg maelstrom.Message) error {
	var req struct {
		Message int `json:"message"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	return maelstrom.NewRPCError(maelstrom.NotSupported,
		"Not written yet: store the value and gossip it on a timer.")
}

// The fanout is the number of peers per round, and the interval is the time
// between rounds. The defaults are 2 peers and 200 ms. A new interval applies
// at once.
func (s *server) handleConfigure(msg maelstrom.Message) error {
	var req struct {
		Fanout           int     `json:"fanout"`
		GossipIntervalMs float64 `json:"gossip_interval_ms"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	// TODO: apply the settings.
	return s.node.Reply(msg, map[string]any{"type": "configure_ok"})
}

// A peer sends this message in each of its rounds. You choose the fields. If it
// comes from Send, a reply to it makes the peer exit.
func (s *server) handleGossipSync(msg maelstrom.Message) error {
	return nil
}

func (s *server) handleRead(msg maelstrom.Message) error {
	s.mu.Lock()
	values := slices.AppendSeq([]int{}, maps.Keys(s.seen))
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "read_ok", "messages": values})
}

// pickPeers picks count different peers at random, or all of them if there are
// fewer.
func (s *server) pickPeers(count int) []string {
	var peers []string
	ids := s.node.NodeIDs()
	for _, i := range rand.Perm(len(ids)) {
		if ids[i] != s.node.ID() && len(peers) < count {
			peers = append(peers, ids[i])
		}
	}
	return peers
}
