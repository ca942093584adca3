// An observed-remove set (OR-Set). Each add gets a unique tag, and a remove
// leaves a tombstone for each of the element's tags that this node has seen.
// The adds and the tombstones only grow, so both merge by union.
//
// This assumes that both are small enough to send in every round, and that
// nodes don't restart. A restarted node would reuse its tags, so its new adds
// could look already removed. It would have to come back under a new ID.
package main

import (
	"encoding/json"
	"fmt"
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

// update is a client's add or remove.
type update struct {
	Element int `json:"element"`
}

type gossip struct {
	maelstrom.MessageBody
	Adds       map[string]int `json:"adds"`
	Tombstones []string       `json:"tombstones"`
}

type server struct {
	node *maelstrom.Node

	mu         sync.Mutex     // guards the fields below
	adds       map[string]int // the element of each add, by its tag
	tombstones map[string]bool
	addCount   int
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, adds: map[string]int{}, tombstones: map[string]bool{}}
	n.Handle("init", s.handleInit)
	n.Handle("add", s.handleAdd)
	n.Handle("remove", s.handleRemove)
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
	var req update
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	s.addCount++
	s.adds[fmt.Sprintf("%s#%d", s.node.ID(), s.addCount)] = req.Element
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "add_ok"})
}

func (s *server) handleRemove(msg maelstrom.Message) error {
	var req update
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	if !s.remove(req.Element) {
		return maelstrom.NewRPCError(maelstrom.KeyDoesNotExist, "not in the set")
	}
	return s.node.Reply(msg, map[string]any{"type": "remove_ok"})
}

// remove cancels the element's live adds, and reports whether there were any.
func (s *server) remove(element int) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	found := false
	for tag, added := range s.adds {
		if added == element && !s.tombstones[tag] {
			s.tombstones[tag] = true
			found = true
		}
	}
	return found
}

func (s *server) handleRead(msg maelstrom.Message) error {
	elements := []int{}
	s.mu.Lock()
	for tag, element := range s.adds {
		if !s.tombstones[tag] {
			elements = append(elements, element)
		}
	}
	s.mu.Unlock()

	// An element can have several live tags, but a read lists it once.
	slices.Sort(elements)
	return s.node.Reply(msg, map[string]any{
		"type":     "read_ok",
		"elements": slices.Compact(elements),
	})
}

func (s *server) handleGossip(msg maelstrom.Message) error {
	var req gossip
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	maps.Copy(s.adds, req.Adds)
	for _, tag := range req.Tombstones {
		s.tombstones[tag] = true
	}
	return nil
}

// Each round carries the whole state, so it replaces any lost message.
func (s *server) sendState() {
	s.mu.Lock()
	state := gossip{
		Type:       "gossip",
		Adds:       maps.Clone(s.adds),
		Tombstones: slices.AppendSeq([]string{}, maps.Keys(s.tombstones)),
	}
	s.mu.Unlock()

	slices.Sort(state.Tombstones)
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
