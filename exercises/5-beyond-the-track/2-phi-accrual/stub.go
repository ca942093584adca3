// Task 5.2: Implement a Phi Accrual Failure Detector
//
// Read the task with: npx workbench show 5.2
// The Go API is documented in ../../.workbench/types/go-api.md.
package main

import (
	"encoding/json"
	"log"
	"math/rand/v2"
	"sync"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

type server struct {
	node *maelstrom.Node

	// Each message is handled in its own goroutine. mu guards the fields below.
	mu sync.Mutex
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n}
	n.Handle("init", s.handleInit)
	n.Handle("heartbeats", s.handleHeartbeats)
	n.Handle("suspicion", s.handleSuspicion)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

// The node has no ID until init arrives. The library sends the reply.
func (s *server) handleInit(msg maelstrom.Message) error {
	go func() {
		for range time.Tick(time.Second) {
			s.gossip()
		}
	}()
	return nil
}

// A node has two clocks. The time from time.Now().UnixMilli() isn't reset by a
// crash, but it may jump. A duration from time.Since(start) never jumps, but it
// can't span a restart.
func (s *server) gossip() {
	// TODO: send the heartbeat table, including this node's own entry, to one
	// peer:
	//
	//	s.node.Send(peer, map[string]any{"type": "heartbeats", "table": table})
}

// A peer sends its heartbeat table, which maps each node ID to a
// [generation, version] pair. Don't reply: that would make the peer exit.
func (s *server) handleHeartbeats(msg maelstrom.Message) error {
	var req struct {
		Table map[string][2]int64 `json:"table"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	// TODO: record the heartbeats.
	return nil
}

// In the reply, phi holds the suspicion level (φ) of every peer whose heartbeat
// has reached this node, and suspects lists the peers that are suspected at the
// request's threshold. For example, with a threshold of 8, the reply might be:
//
//	{"type": "suspicion_ok", "phi": {"n2": 0.31, "n3": 9.2}, "suspects": ["n3"]}
func (s *server) handleSuspicion(msg maelstrom.Message) error {
	var req struct {
		Threshold float64 `json:"threshold"`
		Model     string  `json:"model"` // only for the star
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	return maelstrom.NewRPCError(maelstrom.NotSupported,
		"Not written yet: compute φ for each peer and list the suspects.")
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
