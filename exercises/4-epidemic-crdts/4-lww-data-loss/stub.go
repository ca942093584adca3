// Task 4.4: Demonstrate LWW Data Loss with Version Vectors
//
// Read the task with: npx workbench show 4.4
// The Go API is documented in ../../.workbench/types/go-api.md.
package main

import (
	"encoding/json"
	"log"
	"math/rand/v2"
	"slices"
	"sync"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

// A version vector counts each client's writes to one key. Writes to other keys
// don't count.
type vector map[string]int

type version struct {
	Value json.RawMessage `json:"value"`
	VC    vector          `json:"vc"`
}

type server struct {
	node *maelstrom.Node

	// Each message is handled in its own goroutine. mu guards the fields below.
	mu    sync.Mutex
	mode  string
	store map[string][]version
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, mode: "vv", store: map[string][]version{}}
	n.Handle("init", s.handleInit)
	n.Handle("set_mode", s.handleSetMode)
	n.Handle("vv_write", s.handleVVWrite)
	n.Handle("vv_read", s.handleVVRead)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

// The node has no ID or peers until init arrives, so start any timers here. The
// library sends the reply.
func (s *server) handleInit(msg maelstrom.Message) error {
	return nil
}

// The mode is "lww" for last-writer-wins, or "vv" for version vectors.
func (s *server) handleSetMode(msg maelstrom.Message) error {
	var req struct {
		Mode string `json:"mode"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	s.mode = req.Mode
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "set_mode_ok"})
}

// A client sends a key, a value and a version vector called its context, which
// may be empty or out of date. The client's ID is msg.Src. Reply with the
// write's version vector, as in this example for client c1:
//
//	map[string]any{"type": "vv_write_ok", "vc": vector{"c1": 1}}
func (s *server) handleVVWrite(msg maelstrom.Message) error {
	var req struct {
		Key     string          `json:"key"`
		Value   json.RawMessage `json:"value"`
		Context vector          `json:"context"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	s.mu.Lock()
	mode := s.mode
	s.mu.Unlock()
	return maelstrom.NewRPCError(maelstrom.NotSupported,
		"Not written yet: store the value with its version vector ("+mode+" mode).")
}

// The reply lists the key's versions, without any fields that you add to
// version.
func (s *server) handleVVRead(msg maelstrom.Message) error {
	var req struct {
		Key string `json:"key"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	versions := slices.Clone(s.store[req.Key])
	s.mu.Unlock()
	if len(versions) == 0 {
		return maelstrom.NewRPCError(maelstrom.KeyDoesNotExist, "Key not found")
	}
	values := make([]map[string]any, len(versions))
	for i, v := range versions {
		values[i] = map[string]any{"value": v.Value, "vc": v.VC}
	}
	return s.node.Reply(msg, map[string]any{
		"type": "vv_read_ok", "values": values,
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
