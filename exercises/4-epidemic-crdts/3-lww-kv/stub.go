// Task 4.3: Implement Last-Writer-Wins Key-Value Store
//
// Read the task with: npx workbench show 4.3
// The Go API is documented in ../../.workbench/types/go-api.md.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"math/rand/v2"
	"sync"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

// An entry is one write. Its value can be any JSON, so it stays encoded.
type entry struct {
	Value json.RawMessage `json:"value"`
	TS    float64         `json:"ts"` // in seconds
	Node  string          `json:"node"`
}

type server struct {
	node *maelstrom.Node

	// Each message is handled in its own goroutine. mu guards the fields below.
	mu    sync.Mutex
	store map[string]entry
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, store: map[string]entry{}}
	n.Handle("init", s.handleInit)
	n.Handle("write", s.handleWrite)
	n.Handle("kv_read", s.handleKVRead)
	n.Handle("kv_merge", s.handleKVMerge)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

// The node has no ID or peers until init arrives, so start any timers here. The
// library sends the reply.
func (s *server) handleInit(msg maelstrom.Message) error {
	return nil
}

// A client sends the key and value to store. Reply with the write's timestamp,
// in seconds:
//
//	map[string]any{"type": "write_ok", "ts": 12.5}
func (s *server) handleWrite(msg maelstrom.Message) error {
	var req struct {
		Key   string          `json:"key"`
		Value json.RawMessage `json:"value"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	return maelstrom.NewRPCError(maelstrom.NotSupported,
		"Not written yet: store the value with a timestamp and replicate it.")
}

// A client sends the key to read. The reply contains the key, its value and its
// timestamp.
func (s *server) handleKVRead(msg maelstrom.Message) error {
	var req struct {
		Key string `json:"key"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	e, ok := s.store[req.Key]
	s.mu.Unlock()
	if !ok {
		return maelstrom.NewRPCError(maelstrom.KeyDoesNotExist,
			fmt.Sprintf("Key not found: %q", req.Key))
	}
	return s.node.Reply(msg, map[string]any{
		"type": "kv_read_ok", "key": req.Key, "value": e.Value, "ts": e.TS,
	})
}

// A client or a peer sends another replica's store.
func (s *server) handleKVMerge(msg maelstrom.Message) error {
	var req struct {
		MsgID   int              `json:"msg_id"`
		Entries map[string]entry `json:"entries"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	// TODO: merge those entries into this store.

	// A reply to a Send would make the peer exit.
	if req.MsgID == 0 {
		return nil
	}
	return s.node.Reply(msg, map[string]any{"type": "kv_merge_ok"})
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
