// A grow-only set (G-Set), the simplest state-based CRDT. Merge is set union,
// which is commutative, associative and idempotent, so reordered and duplicated
// messages are harmless. Every round resends the full state, which repairs
// message loss without acks.
//
// This assumes that the set is small enough to send in every round. Task 5.6
// replicates a store in 1,400-byte packets.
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
	fanout         = 3
	gossipInterval = 200 * time.Millisecond
)

// merge comes from clients and from peers. Only a client's has a msg_id.
type merge struct {
	maelstrom.MessageBody
	Elements []int `json:"elements"`
}

type server struct {
	node *maelstrom.Node

	mu       sync.Mutex // guards elements
	elements map[int]bool
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, elements: map[int]bool{}}
	n.Handle("init", s.handleInit)
	n.Handle("add", s.handleAdd)
	n.Handle("merge", s.handleMerge)
	n.Handle("read", s.handleRead)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) handleInit(msg maelstrom.Message) error {
	go s.runGossip()
	return nil
}

func (s *server) handleAdd(msg maelstrom.Message) error {
	var req struct {
		Element int `json:"element"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.add(req.Element)
	return s.node.Reply(msg, map[string]any{"type": "add_ok"})
}

func (s *server) handleMerge(msg maelstrom.Message) error {
	var req merge
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.add(req.Elements...)
	// A reply to a Send would make the peer exit.
	if req.MsgID == 0 {
		return nil
	}
	return s.node.Reply(msg, map[string]any{"type": "merge_ok"})
}

func (s *server) handleRead(msg maelstrom.Message) error {
	list := s.list()
	return s.node.Reply(msg, map[string]any{"type": "read_ok", "elements": list})
}

// add takes the union of the set and some elements.
func (s *server) add(elements ...int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, element := range elements {
		s.elements[element] = true
	}
}

// list returns a copy of the set.
func (s *server) list() []int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.AppendSeq([]int{}, maps.Keys(s.elements))
}

func (s *server) runGossip() {
	for range time.Tick(gossipInterval) {
		body := merge{Type: "merge", Elements: s.list()}
		for _, peer := range s.pickPeers(fanout) {
			if err := s.node.Send(peer, body); err != nil {
				log.Printf("gossip to %s: %v", peer, err)
			}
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
