// Task 3.2: Handle Tree Node Failure with Direct Fallback
//
// Read the task with: npx workbench show 3.2
// The Go API is documented in ../../.workbench/types/go-api.md.
package main

import (
	"encoding/json"
	"log"
	"maps"
	"slices"
	"sync"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

type server struct {
	node *maelstrom.Node

	// Each message is handled in its own goroutine. mu guards the fields below.
	mu            sync.Mutex
	seen          map[int]bool
	treeNeighbors []string // this node's parent and children
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, seen: map[int]bool{}}
	n.Handle("init", s.handleInit)
	n.Handle("topology", s.handleTopology)
	n.Handle("broadcast", s.handleBroadcast)
	n.Handle("broadcast_ack", s.handleBroadcastAck)
	n.Handle("tree_info", s.handleTreeInfo)
	n.Handle("read", s.handleRead)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

// The node has no ID and no peers until init arrives, so compute your tree
// from task 3.1 here. The library sends the reply.
func (s *server) handleInit(msg maelstrom.Message) error {
	return nil
}

// You build your own tree, so this handler ignores the topology.
func (s *server) handleTopology(msg maelstrom.Message) error {
	return s.node.Reply(msg, map[string]any{"type": "topology_ok"})
}

// A client sends a value. You design the messages that carry it to peers.
func (s *server) handleBroadcast(msg maelstrom.Message) error {
	var req struct {
		Message int `json:"message"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	return maelstrom.NewRPCError(maelstrom.NotSupported,
		"Not written yet: store the value, forward it along the tree, and ack it.")
}

// A peer acknowledges a value. To send an ack, call:
//
//	s.node.Send(peer, map[string]any{"type": "broadcast_ack", "message": value})
//
// Such a message has no msg_id, and a reply to it makes its sender exit.
func (s *server) handleBroadcastAck(msg maelstrom.Message) error {
	var req struct {
		Message int `json:"message"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	// TODO: record the ack.
	return nil
}

func (s *server) handleTreeInfo(msg maelstrom.Message) error {
	s.mu.Lock()
	neighbors := append([]string{}, s.treeNeighbors...)
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{
		"type":      "tree_info_ok",
		"neighbors": neighbors,
	})
}

func (s *server) handleRead(msg maelstrom.Message) error {
	s.mu.Lock()
	values := slices.AppendSeq([]int{}, maps.Keys(s.seen))
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "read_ok", "messages": values})
}
