// Gossip. In every round, a node sends all of its values to two random
// neighbors. No node has to notice a lost message or a restart, because the
// next round is the retry.
//
// This assumes that the set is small enough to send in every round: the library
// can't receive a message of 64 KiB. Task 2.4 sends a digest instead.
package main

import (
	"encoding/json"
	"log"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

const (
	fanout        = 2
	roundInterval = 150 * time.Millisecond
)

// gossip carries all of a node's values. It gets no reply.
type gossip struct {
	Type     string `json:"type"`
	Messages []int  `json:"messages"`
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
	n.Handle("init", s.handleInit)
	n.Handle("topology", s.handleTopology)
	n.Handle("broadcast", s.handleBroadcast)
	n.Handle("gossip", s.handleGossip)
	n.Handle("read", s.handleRead)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) handleInit(msg maelstrom.Message) error {
	go func() {
		for range time.Tick(roundInterval) {
			s.runRound()
		}
	}()
	return nil
}

func (s *server) runRound() {
	body := gossip{Type: "gossip", Messages: s.values()}
	for _, neighbor := range s.pickNeighbors(fanout) {
		if err := s.node.Send(neighbor, body); err != nil {
			log.Printf("gossip to %s: %v", neighbor, err)
		}
	}
}

// pickNeighbors picks count different neighbors at random, or all of them if
// there are fewer.
func (s *server) pickNeighbors(count int) []string {
	s.mu.Lock()
	pool := slices.Clone(s.neighbors)
	s.mu.Unlock()
	rand.Shuffle(len(pool), func(i, j int) {
		pool[i], pool[j] = pool[j], pool[i]
	})
	return pool[:min(count, len(pool))]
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
	var req struct {
		Message int `json:"message"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.store(req.Message)
	return s.node.Reply(msg, map[string]any{"type": "broadcast_ok"})
}

func (s *server) handleGossip(msg maelstrom.Message) error {
	var req gossip
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.store(req.Messages...)
	return nil
}

func (s *server) store(values ...int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, value := range values {
		s.seen[value] = true
	}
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
