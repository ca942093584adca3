// Task 2.5: Tune Gossip Parameters for Maelstrom Broadcast
//
// Read the task with: npx workbench show 2.5
// The Go API is documented in ../../.workbench/types/go-api.md.
package main

import (
	"encoding/json"
	"log"
	"math/rand/v2"
	"sort"
	"sync"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

const (
	recentFor   = 500 * time.Millisecond
	repairEvery = time.Second
)

type gossipSync struct {
	Type     string `json:"type"`
	Messages []int  `json:"messages"`
}

type server struct {
	node *maelstrom.Node

	// Each message is handled in its own goroutine. mu guards the fields below.
	mu           sync.Mutex
	fanout       int
	learnedAt    map[int]time.Time // when this node learned each value
	values       []int             // the same values, oldest first
	lastRepairAt time.Time
	// The counters for gossip_stats. If you add messages between nodes, count
	// them in sent too.
	received int
	sent     int
}

func main() {
	n := maelstrom.NewNode()
	s := &server{
		node:         n,
		learnedAt:    map[int]time.Time{},
		lastRepairAt: time.Now(),
	}
	n.Handle("init", s.handleInit)
	n.Handle("configure", s.handleConfigure)
	n.Handle("gossip_sync", s.handleGossipSync)
	n.Handle("broadcast", s.handleBroadcast)
	n.Handle("gossip_stats", s.handleGossipStats)
	n.Handle("topology", s.handleTopology)
	n.Handle("read", s.handleRead)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

// The node has no ID and no peers until init arrives, so the rounds start here.
// The library sends the reply.
func (s *server) handleInit(msg maelstrom.Message) error {
	// These are the settings of 2.3, which are too slow here. Choose your own
	// defaults.
	s.mu.Lock()
	s.fanout = 2
	s.mu.Unlock()
	ticker := time.NewTicker(200 * time.Millisecond)
	go func() {
		for range ticker.C {
			s.runRound()
		}
	}()
	return nil
}

// The fanout is the number of peers per round, and the interval is the time
// between rounds. A new interval applies at once. Reply with configure_ok.
func (s *server) handleConfigure(msg maelstrom.Message) error {
	var req struct {
		Fanout           int     `json:"fanout"`
		GossipIntervalMs float64 `json:"gossip_interval_ms"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	return maelstrom.NewRPCError(maelstrom.NotSupported,
		"Not written yet: change the fanout and the interval.")
}

// Most rounds carry only the recent values, which keeps them small. About once
// a second, a round carries the whole set, which repairs a partition.
func (s *server) runRound() {
	s.mu.Lock()
	now := time.Now()
	first := 0
	if now.Sub(s.lastRepairAt) >= repairEvery {
		s.lastRepairAt = now
	} else {
		first = sort.Search(len(s.values), func(i int) bool {
			return now.Sub(s.learnedAt[s.values[i]]) < recentFor
		})
	}
	values := append([]int{}, s.values[first:]...)
	peers := s.pickPeers(s.fanout)
	s.sent += len(peers)
	s.mu.Unlock()

	body := gossipSync{Type: "gossip_sync", Messages: values}
	for _, peer := range peers {
		if err := s.node.Send(peer, body); err != nil {
			log.Printf("send to %s: %v", peer, err)
		}
	}
}

// learn stores values. The caller must hold s.mu.
func (s *server) learn(values ...int) {
	for _, value := range values {
		if _, ok := s.learnedAt[value]; !ok {
			s.learnedAt[value] = time.Now()
			s.values = append(s.values, value)
		}
	}
}

func (s *server) handleGossipSync(msg maelstrom.Message) error {
	var req gossipSync
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	s.learn(req.Messages...)
	s.mu.Unlock()
	return nil
}

func (s *server) handleBroadcast(msg maelstrom.Message) error {
	var req struct {
		Message int `json:"message"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	s.received++
	s.learn(req.Message)
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "broadcast_ok"})
}

func (s *server) handleGossipStats(msg maelstrom.Message) error {
	s.mu.Lock()
	received, sent, unique := s.received, s.sent, len(s.learnedAt)
	s.mu.Unlock()
	perOp := 0.0
	if received > 0 {
		perOp = float64(sent) / float64(received)
	}
	return s.node.Reply(msg, map[string]any{
		"type":                 "gossip_stats_ok",
		"broadcasts_received":  received,
		"gossip_messages_sent": sent,
		"messages_per_op":      perOp,
		"unique_messages":      unique,
	})
}

// A node can gossip with any peer, so this handler ignores the topology.
func (s *server) handleTopology(msg maelstrom.Message) error {
	return s.node.Reply(msg, map[string]any{"type": "topology_ok"})
}

// Reply encodes a body, decodes it to add in_reply_to, and encodes it again.
// That's slow for a large set, so this handler fills in that field itself.
func (s *server) handleRead(msg maelstrom.Message) error {
	var req maelstrom.MessageBody
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	values := append([]int{}, s.values...)
	s.mu.Unlock()
	return s.node.Send(msg.Src, map[string]any{
		"type":        "read_ok",
		"in_reply_to": req.MsgID,
		"messages":    values,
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
