// Task 5.3: Implement an Observed-Remove Set (OR-Set)
//
// Read the task with: npx workbench show 5.3
// The Go API is documented in ../../.workbench/types/go-api.md.
package main

import (
	"encoding/json"
	"log"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

type server struct {
	node *maelstrom.Node

	// Each message is handled in its own goroutine. mu guards the fields below.
	mu       sync.Mutex
	elements map[int]bool
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, elements: map[int]bool{}}
	n.Handle("init", s.handleInit)
	n.Handle("add", s.handleAdd)
	n.Handle("remove", s.handleRemove)
	n.Handle("read", s.handleRead)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

// The node has no ID until init arrives. The library sends the reply.
func (s *server) handleInit(msg maelstrom.Message) error {
	// TODO: start your timers here.
	return nil
}

// A client sends the element to add. Reply with add_ok.
func (s *server) handleAdd(msg maelstrom.Message) error {
	var req struct {
		Element int `json:"element"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	return maelstrom.NewRPCError(maelstrom.NotSupported,
		"Not written yet: store this add and gossip it to the other replicas.")
}

// A client sends the element to remove. Reply with remove_ok. If this node has
// never seen the element, or if it's already removed, return error 20:
//
//	maelstrom.NewRPCError(maelstrom.KeyDoesNotExist, "not in the set")
func (s *server) handleRemove(msg maelstrom.Message) error {
	var req struct {
		Element int `json:"element"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	// TODO: remove the element.
	return s.node.Reply(msg, map[string]any{"type": "remove_ok"})
}

func (s *server) handleRead(msg maelstrom.Message) error {
	s.mu.Lock()
	elements := slices.AppendSeq([]int{}, maps.Keys(s.elements))
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{
		"type":     "read_ok",
		"elements": elements,
	})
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
