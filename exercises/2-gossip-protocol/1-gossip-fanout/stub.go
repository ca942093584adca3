// Task 2.1: Implement Gossip Fanout with Random Peer Selection
//
// Read the task with: npx workbench show 2.1
// The Go API is documented in ../../.workbench/types/go-api.md.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"maps"
	"slices"
	"sync"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

type server struct {
	node *maelstrom.Node

	// Each message is handled in its own goroutine. mu guards the fields below.
	mu     sync.Mutex
	seen   map[int]bool
	fanout int
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, seen: map[int]bool{}, fanout: 2}
	n.Handle("topology", s.handleTopology)
	n.Handle("configure", s.handleConfigure)
	n.Handle("broadcast", s.handleBroadcast)
	n.Handle("gossip", s.handleGossip)
	n.Handle("read", s.handleRead)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

// Every node can reach every other, so this task doesn't need the topology. The
// library would exit if the message had no handler.
func (s *server) handleTopology(msg maelstrom.Message) error {
	return s.node.Reply(msg, map[string]any{"type": "topology_ok"})
}

// The fanout is how many peers this node gossips each value to.
func (s *server) handleConfigure(msg maelstrom.Message) error {
	var req struct {
		Fanout int `json:"fanout"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	s.fanout = req.Fanout
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "configure_ok"})
}

// A client sends a value to broadcast.
func (s *server) handleBroadcast(msg maelstrom.Message) error {
	var req struct {
		Message int `json:"message"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	s.mu.Lock()
	fanout := s.fanout
	s.mu.Unlock()
	return maelstrom.NewRPCError(maelstrom.NotSupported, fmt.Sprintf(
		"Not written yet: store %d and gossip it to %d random peers.",
		req.Message, fanout))
}

// Another node gossips a value to this node. Never pick that node, msg.Src, as
// one of the peers for this value. To gossip a value, call:
//
//	s.node.Send(peer, map[string]any{"type": "gossip", "message": value})
func (s *server) handleGossip(msg maelstrom.Message) error {
	var req struct {
		Message int `json:"message"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	// TODO: handle the value. Don't reply, or the sender will exit.
	return nil
}

func (s *server) handleRead(msg maelstrom.Message) error {
	s.mu.Lock()
	values := slices.AppendSeq([]int{}, maps.Keys(s.seen))
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "read_ok", "messages": values})
}
