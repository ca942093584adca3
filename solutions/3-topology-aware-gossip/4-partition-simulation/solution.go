// The push gossip of 2.3, behind a blocklist. Messages are dropped in send and
// on arrival, so the rounds can't tell the blocklist from a real partition.
// After the heal, the ordinary rounds merge the two sides.
//
// The rounds are frequent, because on the small side of a partition, most of
// the random picks go to blocked peers.
//
// This assumes that the set is small enough to send in every round. For a
// larger one, compare digests first, as in task 2.4.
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
	fanout         = 3
	gossipInterval = 100 * time.Millisecond
)

// gossipSync is the only message between nodes. It gets no reply.
type gossipSync struct {
	Type     string `json:"type"`
	Messages []int  `json:"messages"`
}

type server struct {
	node *maelstrom.Node
	idle chan struct{} // runGossip receives from it only between rounds

	mu      sync.Mutex // guards the fields below
	seen    map[int]bool
	blocked []string
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, idle: make(chan struct{}), seen: map[int]bool{}}
	n.Handle("init", s.handleInit)
	n.Handle("topology", s.handleTopology)
	n.Handle("partition", s.handlePartition)
	n.Handle("heal", s.handleHeal)
	n.Handle("broadcast", s.handleBroadcast)
	n.Handle("gossip_sync", s.handleGossipSync)
	n.Handle("read", s.handleRead)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) handleInit(msg maelstrom.Message) error {
	go s.runGossip()
	return nil
}

func (s *server) handleTopology(msg maelstrom.Message) error {
	return s.node.Reply(msg, map[string]any{"type": "topology_ok"})
}

func (s *server) handlePartition(msg maelstrom.Message) error {
	var req struct {
		Blocked []string `json:"blocked"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	s.blocked = req.Blocked
	s.mu.Unlock()
	// A round may have just checked the old list. Let it finish, so that nothing
	// goes to a blocked peer after the reply.
	s.idle <- struct{}{}
	return s.node.Reply(msg, map[string]any{"type": "partition_ok"})
}

func (s *server) handleHeal(msg maelstrom.Message) error {
	s.mu.Lock()
	s.blocked = nil
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "heal_ok"})
}

func (s *server) handleBroadcast(msg maelstrom.Message) error {
	var req struct {
		Message int `json:"message"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	s.seen[req.Message] = true
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "broadcast_ok"})
}

func (s *server) handleGossipSync(msg maelstrom.Message) error {
	var req gossipSync
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	// One critical section, so that a block can't begin after the check.
	s.mu.Lock()
	defer s.mu.Unlock()
	if slices.Contains(s.blocked, msg.Src) {
		return nil
	}
	for _, value := range req.Messages {
		s.seen[value] = true
	}
	return nil
}

func (s *server) handleRead(msg maelstrom.Message) error {
	values := s.values()
	return s.node.Reply(msg, map[string]any{"type": "read_ok", "messages": values})
}

// values returns a copy of the set.
func (s *server) values() []int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.AppendSeq([]int{}, maps.Keys(s.seen))
}

// runGossip is the only goroutine that sends to peers.
func (s *server) runGossip() {
	ticks := time.Tick(gossipInterval)
	for {
		select {
		case <-ticks:
			body := gossipSync{Type: "gossip_sync", Messages: s.values()}
			for _, peer := range s.pickPeers(fanout) {
				s.send(peer, body)
			}
		case <-s.idle:
		}
	}
}

// send drops a message to a blocked peer. Every message to a peer must go
// through here.
func (s *server) send(peer string, body any) {
	s.mu.Lock()
	isBlocked := slices.Contains(s.blocked, peer)
	s.mu.Unlock()
	if isBlocked {
		return
	}
	if err := s.node.Send(peer, body); err != nil {
		log.Printf("send to %s: %v", peer, err)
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
