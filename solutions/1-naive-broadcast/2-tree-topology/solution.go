// A flood over a spanning tree. Every node explores the same topology from the
// same root, so all nodes find the same tree without exchanging a message. A
// value crosses each of its n − 1 links once.
//
// This assumes that no message is lost and no node restarts. A tree has one
// path to each node, so a single loss cuts off every node behind it. Tasks 1.3
// and 3.3 repair that with gossip.
package main

import (
	"encoding/json"
	"log"
	"maps"
	"slices"
	"sync"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

// broadcast comes from clients and neighbors. Only a client's has a msg_id.
type broadcast struct {
	maelstrom.MessageBody
	Message int `json:"message"`
}

type server struct {
	node *maelstrom.Node

	mu            sync.Mutex // guards the fields below
	seen          map[int]bool
	treeNeighbors []string // replaced, but never modified
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, seen: map[int]bool{}}
	n.Handle("topology", s.handleTopology)
	n.Handle("broadcast", s.handleBroadcast)
	n.Handle("read", s.handleRead)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) handleTopology(msg maelstrom.Message) error {
	var req struct {
		Topology map[string][]string `json:"topology"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	// The root can't be the map's "first" key, which differs from node to node.
	parents := findParents(req.Topology, slices.Min(s.node.NodeIDs()))

	// Keep only this node's parent and children.
	self := s.node.ID()
	var treeNeighbors []string
	for _, other := range req.Topology[self] {
		if parents[self] == other || parents[other] == self {
			treeNeighbors = append(treeNeighbors, other)
		}
	}
	s.mu.Lock()
	s.treeNeighbors = treeNeighbors
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "topology_ok"})
}

// findParents explores the topology breadth-first, and returns each node's
// parent. The root's is "". It ranges only over slices, so every node gets the
// same result.
func findParents(topology map[string][]string, root string) map[string]string {
	parents := map[string]string{root: ""}
	for queue := []string{root}; len(queue) > 0; queue = queue[1:] {
		current := queue[0]
		for _, next := range topology[current] {
			if _, reached := parents[next]; !reached {
				parents[next] = current
				queue = append(queue, next)
			}
		}
	}
	return parents
}

func (s *server) handleBroadcast(msg maelstrom.Message) error {
	var req broadcast
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	forward := broadcast{Type: "broadcast", Message: req.Message}
	for _, neighbor := range s.learn(req.Message) {
		if neighbor == msg.Src {
			continue
		}
		if err := s.node.Send(neighbor, forward); err != nil {
			return err
		}
	}
	// A reply to a Send would make the neighbor exit.
	if req.MsgID == 0 {
		return nil
	}
	return s.node.Reply(msg, map[string]any{"type": "broadcast_ok"})
}

// learn stores a value, and returns the neighbors to forward it to.
func (s *server) learn(value int) []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	// A tree has no cycles, but a client can broadcast a value twice.
	if s.seen[value] {
		return nil
	}
	s.seen[value] = true
	return s.treeNeighbors
}

func (s *server) handleRead(msg maelstrom.Message) error {
	s.mu.Lock()
	values := slices.AppendSeq([]int{}, maps.Keys(s.seen))
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "read_ok", "messages": values})
}
