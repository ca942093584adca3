// Flooding: the first time a node sees a value, it forwards it to every
// neighbor except the sender.
//
// With n nodes and E edges, a broadcast costs 2E − (n − 1) messages: one in
// each direction on every edge, minus one for each node that skips its sender.
//
// This assumes that no message is lost and no node restarts, because nothing is
// ever sent again. Task 1.3 repairs both.
package main

import (
	"encoding/json"
	"log"
	"maps"
	"slices"
	"sync"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

// broadcast comes from clients and from neighbors. Only a client's has a msg_id.
type broadcast struct {
	maelstrom.MessageBody
	Message int `json:"message"`
}

type server struct {
	node *maelstrom.Node

	mu        sync.Mutex // guards the fields below
	seen      map[int]bool
	neighbors []string // replaced, but never modified
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, seen: map[int]bool{}}
	n.Handle("topology", s.handleTopology)
	n.Handle("broadcast", s.handleBroadcast)
	n.Handle("read", s.handleRead)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) handleTopology(msg maelstrom.Message) error {
	var req struct {
		Topology map[string][]string `json:"topology"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	s.neighbors = req.Topology[s.node.ID()]
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "topology_ok"})
}

func (s *server) handleBroadcast(msg maelstrom.Message) error {
	var req broadcast
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	forward := broadcast{Type: "broadcast", Message: req.Message}
	for _, neighbor := range s.learn(req.Message) {
		if neighbor == msg.Src {
			continue
		}
		if err := s.node.Send(neighbor, forward); err != nil {
			return err
		}
	}
	// A reply to a Send would make the neighbor exit.
	if req.MsgID == 0 {
		return nil
	}
	return s.node.Reply(msg, map[string]any{"type": "broadcast_ok"})
}

// learn stores a value, and returns the neighbors to forward it to.
func (s *server) learn(value int) []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	// Deduplication ends the flood: a copy that comes back around a cycle isn't
	// forwarded again.
	if s.seen[value] {
		return nil
	}
	s.seen[value] = true
	return s.neighbors
}

func (s *server) handleRead(msg maelstrom.Message) error {
	s.mu.Lock()
	values := slices.AppendSeq([]int{}, maps.Keys(s.seen))
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "read_ok", "messages": values})
}
