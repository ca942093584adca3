// Bug: a node acks on receipt, but the sender takes that for the whole subtree.
package main

import (
	"encoding/json"
	"log"
	"maps"
	"slices"
	"sync"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

type broadcast struct {
	maelstrom.MessageBody
	Message int    `json:"message"`
	Origin  string `json:"origin,omitempty"`
}

type ack struct {
	node  string
	value int
}

type server struct {
	node *maelstrom.Node

	mu    sync.Mutex // guards the fields below
	seen  map[int]bool
	acked map[ack]bool
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, seen: map[int]bool{}, acked: map[ack]bool{}}
	n.Handle("broadcast", s.locked(s.handleBroadcast))
	n.Handle("tree", s.locked(s.handleTree))
	n.Handle("direct", s.locked(func(_ maelstrom.Message, req broadcast) error {
		s.seen[req.Message] = true
		return nil
	}))
	n.Handle("broadcast_ack", s.locked(func(msg maelstrom.Message, req broadcast) error {
		s.acked[ack{msg.Src, req.Message}] = true
		return nil
	}))
	n.Handle("topology", func(msg maelstrom.Message) error {
		return n.Reply(msg, map[string]any{"type": "topology_ok"})
	})
	n.Handle("tree_info", func(msg maelstrom.Message) error {
		return n.Reply(msg, map[string]any{"type": "tree_info_ok", "neighbors": s.neighbors(n.ID())})
	})
	n.Handle("read", s.handleRead)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

// This handler and the next run with s.mu held.
func (s *server) handleBroadcast(msg maelstrom.Message, req broadcast) error {
	req.Origin = s.node.ID()
	s.forward(req, msg.Src)
	return s.node.Reply(msg, map[string]any{"type": "broadcast_ok"})
}

func (s *server) handleTree(msg maelstrom.Message, req broadcast) error {
	body := broadcast{Type: "broadcast_ack", Message: req.Message}
	s.send(msg.Src, body)
	s.forward(req, msg.Src)
	return nil
}

func (s *server) forward(req broadcast, sender string) {
	if s.seen[req.Message] {
		return
	}
	s.seen[req.Message] = true
	body := broadcast{Type: "tree", Message: req.Message, Origin: req.Origin}
	for _, id := range s.neighbors(s.node.ID()) {
		if id != sender {
			s.send(id, body)
			s.expectAck(id, req.Message, s.subtree(id, s.node.ID()))
		}
	}
}

// subtree lists root and the nodes behind it, as seen from parent.
func (s *server) subtree(root, parent string) []string {
	ids := []string{root}
	for _, id := range s.neighbors(root) {
		if id != parent {
			ids = append(ids, s.subtree(id, root)...)
		}
	}
	return ids
}

// expectAck sends the value directly to targets, unless from acks it in time.
func (s *server) expectAck(from string, value int, targets []string) {
	time.AfterFunc(500*time.Millisecond, func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		if s.acked[ack{from, value}] {
			return
		}
		for _, id := range targets {
			s.send(id, broadcast{Type: "direct", Message: value})
		}
	})
}

// neighbors are in a binary tree, where index i has children 2i+1 and 2i+2.
func (s *server) neighbors(id string) []string {
	ids := s.node.NodeIDs()
	i := slices.Index(ids, id)
	found := []string{}
	for _, j := range []int{(i - 1) / 2, 2*i + 1, 2*i + 2} {
		if j != i && j < len(ids) {
			found = append(found, ids[j])
		}
	}
	return found
}

// locked decodes a message, and handles it with s.mu held.
func (s *server) locked(handle func(maelstrom.Message, broadcast) error) maelstrom.HandlerFunc {
	return func(msg maelstrom.Message) error {
		var req broadcast
		if err := json.Unmarshal(msg.Body, &req); err != nil {
			return err
		}
		s.mu.Lock()
		defer s.mu.Unlock()
		return handle(msg, req)
	}
}

func (s *server) handleRead(msg maelstrom.Message) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "read_ok", "messages": s.values()})
}

// values needs s.mu to be held.
func (s *server) values() []int {
	values := slices.AppendSeq([]int{}, maps.Keys(s.seen))
	slices.Sort(values)
	return values
}

func (s *server) send(dest string, body any) {
	if err := s.node.Send(dest, body); err != nil {
		log.Printf("send to %s: %v", dest, err)
	}
}
