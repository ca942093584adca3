// A PN-Counter: one grow-only counter for increments and one for decrements.
// Its value is their difference.
//
// This assumes that nodes don't restart. A restarted node counts from 0 under
// its old ID, so merges can discard its new adds. This task's challenge is to
// trigger that bug, and then repair it.
package main

import (
	"encoding/json"
	"log"
	"maps"
	"math/rand/v2"
	"sync"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

const (
	fanout         = 3
	gossipInterval = 500 * time.Millisecond
)

// gCounter is a grow-only counter. Each node has an entry, and adds only to
// that one.
type gCounter map[string]int64

func (c gCounter) sum() int64 {
	var total int64
	for _, count := range c {
		total += count
	}
	return total
}

// An entry only grows, so the larger of two copies is the newer one.
func (c gCounter) merge(other gCounter) {
	for id, count := range other {
		c[id] = max(c[id], count)
	}
}

type gossip struct {
	maelstrom.MessageBody
	Increments gCounter `json:"increments"`
	Decrements gCounter `json:"decrements"`
}

type server struct {
	node *maelstrom.Node

	mu         sync.Mutex // guards the fields below
	increments gCounter
	// Subtracting from an entry would make it look older, so decrements have
	// their own counter.
	decrements gCounter
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, increments: gCounter{}, decrements: gCounter{}}
	n.Handle("init", s.handleInit)
	n.Handle("add", s.handleAdd)
	n.Handle("read", s.handleRead)
	n.Handle("gossip", s.handleGossip)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) handleInit(msg maelstrom.Message) error {
	go func() {
		for range time.Tick(gossipInterval) {
			s.sendState()
		}
	}()
	return nil
}

func (s *server) handleAdd(msg maelstrom.Message) error {
	var req struct {
		Delta int64 `json:"delta"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	if req.Delta >= 0 {
		s.increments[s.node.ID()] += req.Delta
	} else {
		s.decrements[s.node.ID()] += -req.Delta
	}
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "add_ok"})
}

func (s *server) handleRead(msg maelstrom.Message) error {
	s.mu.Lock()
	value := s.increments.sum() - s.decrements.sum()
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "read_ok", "value": value})
}

func (s *server) handleGossip(msg maelstrom.Message) error {
	var req gossip
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.increments.merge(req.Increments)
	s.decrements.merge(req.Decrements)
	return nil
}

// Each round carries the whole state, so it replaces any lost message.
func (s *server) sendState() {
	s.mu.Lock()
	state := gossip{
		Type:       "gossip",
		Increments: maps.Clone(s.increments),
		Decrements: maps.Clone(s.decrements),
	}
	s.mu.Unlock()

	for _, peer := range s.pickPeers(fanout) {
		if err := s.node.Send(peer, state); err != nil {
			log.Printf("gossip to %s: %v", peer, err)
		}
	}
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
