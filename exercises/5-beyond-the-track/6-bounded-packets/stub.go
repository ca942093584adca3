// Task 5.6: Replicate a Store in 1,400-Byte Packets
//
// Read the task with: npx workbench show 5.6
// The Go API is documented in ../../.workbench/types/go-api.md.
package main

import (
	"encoding/json"
	"log"
	"math/rand/v2"
	"sync"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

const maxPacketBytes = 1400

type entry struct {
	Value json.RawMessage `json:"value"`
	TS    float64         `json:"ts"`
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
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

// The node has no ID until init arrives. The library sends the reply.
func (s *server) handleInit(msg maelstrom.Message) error {
	// TODO: start your timers here.
	return nil
}

// A client sends the key and value to store. Reply with the write's timestamp,
// as in this example:
//
//	ts := float64(time.Now().UnixMilli()) / 1000
//	return s.node.Reply(msg, map[string]any{"type": "write_ok", "ts": ts})
func (s *server) handleWrite(msg maelstrom.Message) error {
	var req struct {
		Key   string          `json:"key"`
		Value json.RawMessage `json:"value"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	return maelstrom.NewRPCError(maelstrom.NotSupported,
		"Not written yet: store the value, and replicate it in small messages.")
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
			"Key not found: "+req.Key)
	}
	return s.node.Reply(msg, map[string]any{
		"type":  "kv_read_ok",
		"key":   req.Key,
		"value": e.Value,
		"ts":    e.TS,
	})
}

// countBytes measures a value's size as JSON.
func countBytes(data any) (int, error) {
	encoded, err := json.Marshal(data)
	return len(encoded), err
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
