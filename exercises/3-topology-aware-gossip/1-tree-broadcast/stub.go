// Task 3.1: Implement Tree-Based Broadcast Overlay
//
// Read the task with: npx workbench show 3.1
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
	treeNeighbors []string // this node's parent and children in your tree
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, seen: map[int]bool{}}
	n.Handle("init", s.handleInit)
	n.Handle("topology", s.handleTopology)
	n.Handle("broadcast", s.handleBroadcast)
	n.Handle("tree_info", s.handleTreeInfo)
	n.Handle("read", s.handleRead)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

// The node has no ID and no peers until init arrives, so compute your tree
// here. The library sends the reply.
func (s *server) handleInit(msg maelstrom.Message) error {
	return nil
}

// You build your own tree, so this handler ignores the topology.
func (s *server) handleTopology(msg maelstrom.Message) error {
	return s.node.Reply(msg, map[string]any{"type": "topology_ok"})
}

// A client or a neighbor sends a value. To forward it, call:
//
//	s.node.Send(neighbor, map[string]any{"type": "broadcast", "message": value})
//
// Such a message has no msg_id, and a reply to it makes its sender exit.
func (s *server) handleBroadcast(msg maelstrom.Message) error {
	var req struct {
		MsgID   int `json:"msg_id"`
		Message int `json:"message"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	return maelstrom.NewRPCError(maelstrom.NotSupported,
		"Not written yet: store the value and forward it to your tree neighbors.")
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
