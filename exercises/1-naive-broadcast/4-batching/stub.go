// Task 1.4: Add Message Batching to Reduce Network Overhead
//
// Read the task with: npx workbench show 1.4
// The Go API is documented in ../../.workbench/types/go-api.md.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"maps"
	"slices"
	"sync"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

type server struct {
	node *maelstrom.Node

	// Each message is handled in its own goroutine. mu guards the fields below.
	mu        sync.Mutex
	seen      map[int]bool
	neighbors []string
	maxBatch  int
	maxDelay  time.Duration
}

func main() {
	n := maelstrom.NewNode()
	s := &server{
		node:     n,
		seen:     map[int]bool{},
		maxBatch: 10,
		maxDelay: 50 * time.Millisecond,
	}
	n.Handle("init", s.handleInit)
	n.Handle("configure", s.handleConfigure)
	n.Handle("topology", s.handleTopology)
	n.Handle("broadcast", s.handleBroadcast)
	n.Handle("batch", s.handleBatch)
	n.Handle("read", s.handleRead)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

// If you want a repeating timer, start it here, once the node has its ID. Any
// handler can call time.AfterFunc. The library sends the reply.
func (s *server) handleInit(msg maelstrom.Message) error {
	return nil
}

// A client can change the limits while the node runs. A timer that is already
// set keeps its old delay.
func (s *server) handleConfigure(msg maelstrom.Message) error {
	var req struct {
		MaxBatch   int `json:"max_batch"`
		MaxDelayMs int `json:"max_delay_ms"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	s.maxBatch = req.MaxBatch
	s.maxDelay = time.Duration(req.MaxDelayMs) * time.Millisecond
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "configure_ok"})
}

// The topology maps each node ID to a list of that node's neighbors.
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

// A client sends a value to broadcast.
func (s *server) handleBroadcast(msg maelstrom.Message) error {
	var req struct {
		Message int `json:"message"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	s.mu.Lock()
	maxBatch, maxDelay := s.maxBatch, s.maxDelay
	s.mu.Unlock()
	return maelstrom.NewRPCError(maelstrom.NotSupported, fmt.Sprintf(
		"Not written yet: forward the value within %d ms, in a batch of at most %d.",
		maxDelay.Milliseconds(), maxBatch))
}

// A neighbor sends a list of values. To send a batch, call:
//
//	s.node.Send(neighbor, map[string]any{"type": "batch", "messages": values})
//
// Such a message has no msg_id, and a reply to it makes its sender exit.
func (s *server) handleBatch(msg maelstrom.Message) error {
	var req struct {
		Messages []int `json:"messages"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	// TODO: handle the values.
	return nil
}

func (s *server) handleRead(msg maelstrom.Message) error {
	s.mu.Lock()
	values := slices.AppendSeq([]int{}, maps.Keys(s.seen))
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "read_ok", "messages": values})
}
