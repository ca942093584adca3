// Push gossip on a timer. At every interval, a node sends everything that it
// has to fanout random peers, even if nothing is new. The rounds never stop, so
// a node catches up whatever made it fall behind.
//
// This assumes that the set is small enough to send in every round: the library
// can't receive a message of 64 KiB. Task 2.4 sends a digest instead.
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
	defaultFanout   = 2
	defaultInterval = 200 * time.Millisecond
)

type gossipSync struct {
	Type     string `json:"type"`
	Messages []int  `json:"messages"`
}

type server struct {
	node *maelstrom.Node

	mu     sync.Mutex // guards the fields below
	seen   map[int]bool
	fanout int
	ticker *time.Ticker
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, seen: map[int]bool{}}
	n.Handle("init", s.handleInit)
	n.Handle("configure", s.handleConfigure)
	n.Handle("gossip_sync", s.handleGossipSync)
	n.Handle("broadcast", s.handleBroadcast)
	n.Handle("read", s.handleRead)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) handleInit(msg maelstrom.Message) error {
	ticker := time.NewTicker(defaultInterval)
	s.mu.Lock()
	s.fanout = defaultFanout
	s.ticker = ticker
	s.mu.Unlock()
	go func() {
		for range ticker.C {
			s.runRound()
		}
	}()
	return nil
}

func (s *server) handleConfigure(msg maelstrom.Message) error {
	var req struct {
		Fanout           int     `json:"fanout"`
		GossipIntervalMs float64 `json:"gossip_interval_ms"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	interval := time.Duration(req.GossipIntervalMs * float64(time.Millisecond))
	if interval <= 0 { // Reset would panic.
		return maelstrom.NewRPCError(maelstrom.MalformedRequest,
			"gossip_interval_ms must be positive")
	}
	s.mu.Lock()
	s.fanout = req.Fanout
	// The next round is one new interval from now.
	s.ticker.Reset(interval)
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "configure_ok"})
}

func (s *server) runRound() {
	s.mu.Lock()
	values := slices.AppendSeq([]int{}, maps.Keys(s.seen))
	fanout := s.fanout
	s.mu.Unlock()
	for _, peer := range s.pickPeers(fanout) {
		s.send(peer, gossipSync{Type: "gossip_sync", Messages: values})
	}
}

func (s *server) handleGossipSync(msg maelstrom.Message) error {
	var req gossipSync
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.store(req.Messages...)
	return nil
}

func (s *server) handleBroadcast(msg maelstrom.Message) error {
	var req struct {
		Message int `json:"message"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.store(req.Message)
	return s.node.Reply(msg, map[string]any{"type": "broadcast_ok"})
}

func (s *server) handleRead(msg maelstrom.Message) error {
	s.mu.Lock()
	values := slices.AppendSeq([]int{}, maps.Keys(s.seen))
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "read_ok", "messages": values})
}

func (s *server) store(values ...int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, value := range values {
		s.seen[value] = true
	}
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
