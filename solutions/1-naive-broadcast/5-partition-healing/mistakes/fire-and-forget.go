// Bug: never retries, so values dropped by a partition never arrive.
package main

import (
	"encoding/json"
	"log"
	"maps"
	"slices"
	"sync"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

type broadcast struct {
	maelstrom.MessageBody
	Message int `json:"message"`
}

type server struct {
	node *maelstrom.Node

	mu        sync.Mutex // guards the fields below
	seen      map[int]bool
	neighbors []string
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, seen: map[int]bool{}}
	n.Handle("topology", s.handleTopology)
	n.Handle("read", s.handleRead)
	n.Handle("broadcast", s.handleBroadcast)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) handleBroadcast(msg maelstrom.Message) error {
	var req broadcast
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	isNew := !s.seen[req.Message]
	s.seen[req.Message] = true
	s.mu.Unlock()
	if isNew {
		s.forward(req.Message, msg.Src)
	}
	if req.MsgID == 0 {
		return nil
	}
	return s.node.Reply(msg, map[string]any{"type": "broadcast_ok"})
}

func (s *server) forward(value int, sender string) {
	s.mu.Lock()
	neighbors := s.neighbors
	s.mu.Unlock()
	for _, id := range neighbors {
		if id != sender {
			s.send(id, broadcast{Type: "broadcast", Message: value})
		}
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
	defer s.mu.Unlock()
	s.neighbors = req.Topology[s.node.ID()]
	return s.node.Reply(msg, map[string]any{"type": "topology_ok"})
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
