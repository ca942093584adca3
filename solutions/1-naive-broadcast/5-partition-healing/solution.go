// Flooding backed by anti-entropy. The flood is fast, but it can lose values.
// So once a second, a node also compares its set with each neighbor's, and both
// add the values that they lack. No node tracks acks or detects a partition: if
// a message is lost, the next round finds the same difference.
//
// This assumes that the set is small enough to send in every round: the library
// can't receive a message of 64 KiB. Task 2.4 sends a digest instead.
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

// A repair starts at most this long after a partition heals.
const syncInterval = time.Second

// valueList is the body of both messages between nodes. A "sync" has all of the
// sender's values, and a "values" has some that the receiver may lack.
type valueList struct {
	Type     string `json:"type"`
	Messages []int  `json:"messages"`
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
	n.Handle("init", s.handleInit)
	n.Handle("topology", s.handleTopology)
	n.Handle("broadcast", s.handleBroadcast)
	n.Handle("sync", s.handleSync)
	n.Handle("values", s.handleValues)
	n.Handle("read", s.handleRead)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) handleInit(msg maelstrom.Message) error {
	go func() {
		for range time.Tick(syncInterval) {
			s.runRound()
		}
	}()
	return nil
}

func (s *server) runRound() {
	s.mu.Lock()
	neighbors := s.neighbors
	s.mu.Unlock()
	body := valueList{Type: "sync", Messages: s.values()}
	for _, neighbor := range neighbors {
		s.send(neighbor, body)
	}
}

func (s *server) handleSync(msg maelstrom.Message) error {
	var req valueList
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.learn(req.Messages, msg.Src)

	remote := make(map[int]bool, len(req.Messages))
	for _, value := range req.Messages {
		remote[value] = true
	}
	missing := slices.DeleteFunc(s.values(), func(value int) bool {
		return remote[value]
	})
	if len(missing) > 0 {
		s.send(msg.Src, valueList{Type: "values", Messages: missing})
	}
	return nil
}

func (s *server) handleValues(msg maelstrom.Message) error {
	var req valueList
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.learn(req.Messages, msg.Src)
	return nil
}

func (s *server) handleBroadcast(msg maelstrom.Message) error {
	var req struct {
		Message int `json:"message"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.learn([]int{req.Message}, msg.Src)
	// Ack without waiting for neighbors, to stay available during a partition.
	return s.node.Reply(msg, map[string]any{"type": "broadcast_ok"})
}

// learn stores values, and floods the new ones. Repaired values are flooded
// too, so that they don't wait for another round at every hop.
func (s *server) learn(values []int, src string) {
	var fresh []int
	s.mu.Lock()
	for _, value := range values {
		if !s.seen[value] {
			s.seen[value] = true
			fresh = append(fresh, value)
		}
	}
	neighbors := s.neighbors
	s.mu.Unlock()

	if len(fresh) == 0 {
		return
	}
	for _, neighbor := range neighbors {
		if neighbor != src {
			s.send(neighbor, valueList{Type: "values", Messages: fresh})
		}
	}
}

// send only logs an error, because the next round repairs any lost message.
func (s *server) send(dest string, body valueList) {
	if err := s.node.Send(dest, body); err != nil {
		log.Printf("%s to %s: %v", body.Type, dest, err)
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

func (s *server) handleRead(msg maelstrom.Message) error {
	values := s.values()
	return s.node.Reply(msg, map[string]any{"type": "read_ok", "messages": values})
}

// values returns a copy of the set, which is safe to use without the lock.
func (s *server) values() []int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.AppendSeq(make([]int, 0, len(s.seen)), maps.Keys(s.seen))
}
