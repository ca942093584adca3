// A two-phase set (2P-Set): one G-Set of added elements and one of tombstones,
// each merged by union. Simply deleting an element wouldn't work, because
// gossip from a stale replica would resurrect it. The trade-off is that
// tombstones are permanent, so a removed element can never be re-added.
//
// This assumes that both sets are small enough to send in every round. Task 5.6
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
	AddSet    []int `json:"add_set"`
	RemoveSet []int `json:"remove_set"`
}

type server struct {
	node *maelstrom.Node

	mu         sync.Mutex // guards the fields below
	added      map[int]bool
	tombstones map[int]bool
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, added: map[int]bool{}, tombstones: map[int]bool{}}
	n.Handle("init", s.handleInit)
	n.Handle("add", s.handleAdd)
	n.Handle("remove", s.handleRemove)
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
	s.mu.Lock()
	s.added[req.Element] = true
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "add_ok"})
}

func (s *server) handleRemove(msg maelstrom.Message) error {
	var req struct {
		Element int `json:"element"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	if !s.remove(req.Element) {
		return maelstrom.NewRPCError(maelstrom.KeyDoesNotExist, "not in the set")
	}
	return s.node.Reply(msg, map[string]any{"type": "remove_ok"})
}

// remove gives an element a tombstone if it's present, and reports whether it
// was. Of two concurrent calls, only one can succeed.
func (s *server) remove(element int) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.isPresent(element) {
		return false
	}
	s.tombstones[element] = true
	return true
}

func (s *server) handleMerge(msg maelstrom.Message) error {
	var req merge
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	// One critical section, so that no read sees an element without the
	// tombstone that came with it.
	s.mu.Lock()
	for _, element := range req.AddSet {
		s.added[element] = true
	}
	// A tombstone can arrive before its add, so keep every tombstone.
	for _, element := range req.RemoveSet {
		s.tombstones[element] = true
	}
	s.mu.Unlock()
	// A reply to a Send would make the peer exit.
	if req.MsgID == 0 {
		return nil
	}
	return s.node.Reply(msg, map[string]any{"type": "merge_ok"})
}

func (s *server) handleRead(msg maelstrom.Message) error {
	list := []int{}
	s.mu.Lock()
	for element := range s.added {
		if s.isPresent(element) {
			list = append(list, element)
		}
	}
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "read_ok", "elements": list})
}

// isPresent reports whether a read would return the element. The caller must
// hold s.mu.
func (s *server) isPresent(element int) bool {
	return s.added[element] && !s.tombstones[element]
}

func (s *server) runGossip() {
	for range time.Tick(gossipInterval) {
		s.mu.Lock()
		body := merge{
			Type:      "merge",
			AddSet:    slices.AppendSeq([]int{}, maps.Keys(s.added)),
			RemoveSet: slices.AppendSeq([]int{}, maps.Keys(s.tombstones)),
		}
		s.mu.Unlock()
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
