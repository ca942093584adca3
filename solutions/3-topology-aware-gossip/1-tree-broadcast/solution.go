// A flood over an overlay: a balanced tree with three children per node. Every
// node has the same NodeIDs, so all of them work out the same tree. A value
// crosses each of its n − 1 links once.
//
// This assumes that no message is lost and no node fails. Task 3.2 handles
// crashes, and task 3.3 handles loss.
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
	treeNeighbors []string // set by init, and never modified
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

func (s *server) handleInit(msg maelstrom.Message) error {
	s.mu.Lock()
	s.treeNeighbors = findTreeNeighbors(s.node.NodeIDs(), s.node.ID())
	s.mu.Unlock()
	return nil
}

// findTreeNeighbors returns a node's parent and children. The levels fill in
// the order of ids, so the children of index i are at 3i + 1 through 3i + 3.
func findTreeNeighbors(ids []string, id string) []string {
	i := slices.Index(ids, id)
	var neighbors []string
	if i > 0 {
		neighbors = append(neighbors, ids[(i-1)/3])
	}
	children := ids[min(3*i+1, len(ids)):min(3*i+4, len(ids))]
	return append(neighbors, children...)
}

// Any node can reach any other, so the overlay ignores the topology.
func (s *server) handleTopology(msg maelstrom.Message) error {
	return s.node.Reply(msg, map[string]any{"type": "topology_ok"})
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
	// A tree has no cycles, but a client may broadcast the same value twice.
	if s.seen[value] {
		return nil
	}
	s.seen[value] = true
	return s.treeNeighbors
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
