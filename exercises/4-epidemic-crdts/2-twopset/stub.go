// Task 4.2: Implement Two-Phase Set (2P-Set)
//
// Read the task with: npx workbench show 4.2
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
	mu    sync.Mutex
	added map[int]bool
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, added: map[int]bool{}}
	n.Handle("init", s.handleInit)
	n.Handle("add", s.handleAdd)
	n.Handle("remove", s.handleRemove)
	n.Handle("merge", s.handleMerge)
	n.Handle("read", s.handleRead)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

// The node has no ID or peers until init arrives, so start any timers here. The
// library sends the reply.
func (s *server) handleInit(msg maelstrom.Message) error {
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
		"Not written yet: store the element and gossip it to the other replicas.")
}

// A client sends the element to remove. If this node has never seen it, or if
// it's already removed, fail with error 20:
//
//	return maelstrom.NewRPCError(maelstrom.KeyDoesNotExist, "not in the set")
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

// A client or a peer sends another replica's elements in add_set, and its
// tombstones in remove_set.
func (s *server) handleMerge(msg maelstrom.Message) error {
	var req struct {
		MsgID     int   `json:"msg_id"`
		AddSet    []int `json:"add_set"`
		RemoveSet []int `json:"remove_set"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	// TODO: merge both lists into this replica's state.

	// A reply to a Send would make the peer exit.
	if req.MsgID == 0 {
		return nil
	}
	return s.node.Reply(msg, map[string]any{"type": "merge_ok"})
}

// This reply doesn't account for removals yet.
func (s *server) handleRead(msg maelstrom.Message) error {
	s.mu.Lock()
	list := slices.AppendSeq([]int{}, maps.Keys(s.added))
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "read_ok", "elements": list})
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
