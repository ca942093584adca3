// A hybrid of a tree and gossip. The tree forwards each new value at once, with
// no acks. In every round, gossip sends one random peer the values that the
// tree has had time to deliver, which repairs whatever the tree missed.
//
// This assumes that the set is small enough to send in every round: the library
// can't receive a message of 64 KiB. For a larger one, compare digests first,
// as in task 2.4, but in buckets.
package main

import (
	"encoding/json"
	"log"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

const (
	gossipInterval = 200 * time.Millisecond
	// Longer than the tree takes, so that gossip repairs instead of racing it.
	headStart = 500 * time.Millisecond
)

// valueMessage is a "broadcast" or a "tree_broadcast".
type valueMessage struct {
	Type    string `json:"type"`
	Message int    `json:"message"`
}

type gossip struct {
	Type     string `json:"type"`
	Messages []int  `json:"messages"`
}

type server struct {
	node *maelstrom.Node

	mu            sync.Mutex        // guards the fields below
	learnedAt     map[int]time.Time // when this node learned each value
	treeNeighbors []string          // set by init, and never modified
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, learnedAt: map[int]time.Time{}}
	n.Handle("init", s.handleInit)
	n.Handle("topology", s.handleTopology)
	n.Handle("broadcast", s.handleBroadcast)
	n.Handle("tree_broadcast", s.handleTreeBroadcast)
	n.Handle("gossip", s.handleGossip)
	n.Handle("read", s.handleRead)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) handleInit(msg maelstrom.Message) error {
	s.mu.Lock()
	s.treeNeighbors = findTreeNeighbors(s.node.NodeIDs(), s.node.ID())
	s.mu.Unlock()
	go func() {
		for range time.Tick(gossipInterval) {
			s.runRound()
		}
	}()
	return nil
}

// findTreeNeighbors returns a node's parent and up to three children, in the
// balanced tree of 3.1.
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

// learn stores a new value, and forwards it along the tree. That includes a
// value from gossip, because the nodes behind this one probably missed it too.
func (s *server) learn(value int, src string) {
	s.mu.Lock()
	if _, ok := s.learnedAt[value]; ok {
		s.mu.Unlock()
		return
	}
	s.learnedAt[value] = time.Now()
	neighbors := s.treeNeighbors
	s.mu.Unlock()

	for _, neighbor := range neighbors {
		if neighbor != src {
			s.send(neighbor, valueMessage{Type: "tree_broadcast", Message: value})
		}
	}
}

func (s *server) handleBroadcast(msg maelstrom.Message) error {
	var req valueMessage
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.learn(req.Message, msg.Src)
	return s.node.Reply(msg, map[string]any{"type": "broadcast_ok"})
}

func (s *server) handleTreeBroadcast(msg maelstrom.Message) error {
	var req valueMessage
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.learn(req.Message, msg.Src)
	return nil
}

func (s *server) runRound() {
	values := []int{}
	s.mu.Lock()
	now := time.Now()
	for value, at := range s.learnedAt {
		if now.Sub(at) >= headStart {
			values = append(values, value)
		}
	}
	s.mu.Unlock()
	for _, peer := range s.pickPeers(1) {
		s.send(peer, gossip{Type: "gossip", Messages: values})
	}
}

func (s *server) handleGossip(msg maelstrom.Message) error {
	var req gossip
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	for _, value := range req.Messages {
		s.learn(value, msg.Src)
	}
	return nil
}

func (s *server) handleRead(msg maelstrom.Message) error {
	s.mu.Lock()
	values := slices.AppendSeq([]int{}, maps.Keys(s.learnedAt))
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "read_ok", "messages": values})
}

func (s *server) send(dest string, body any) {
	if err := s.node.Send(dest, body); err != nil {
		log.Printf("send to %s: %v", dest, err)
	}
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
