// Task 5.5: Implement a PN-Counter
//
// Read the task with: npx workbench show 5.5
// The Go API is documented in ../../.workbench/types/go-api.md.
package main

import (
	"encoding/json"
	"log"
	"math/rand/v2"
	"sync"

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
	n.Handle("add", s.handleAdd)
	n.Handle("read", s.handleRead)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

// The node has no ID until init arrives. The library sends the reply.
func (s *server) handleInit(msg maelstrom.Message) error {
	// TODO: start your timers here.
	return nil
}

// The delta may be negative or zero. Reply with add_ok.
func (s *server) handleAdd(msg maelstrom.Message) error {
	var req struct {
		Delta int64 `json:"delta"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	return maelstrom.NewRPCError(maelstrom.NotSupported,
		"Not written yet: record the delta "+
			"and make sure that every node counts it once.")
}

func (s *server) handleRead(msg maelstrom.Message) error {
	// TODO: replace 0 with the sum of the adds that this node knows about.
	return s.node.Reply(msg, map[string]any{"type": "read_ok", "value": 0})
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
