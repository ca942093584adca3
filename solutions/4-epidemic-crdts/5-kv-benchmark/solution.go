// An LWW store that measures itself. Each write carries the time at which it
// was made, and a replica takes one sample when it stores that write.
//
// The samples assume accurate clocks, because they subtract one node's time
// from another's. As in 4.3, nodes must not restart, and the store must be
// small enough to send in every round. Task 5.6 is about both.
package main

import (
	"encoding/json"
	"fmt"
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
	gossipInterval = 250 * time.Millisecond
)

// As in 4.3, TS and Node decide which write wins. TS can run ahead of the
// clock, so the postmark is a field of its own, WrittenAt. Both are in ms.
type entry struct {
	Value     json.RawMessage `json:"value"`
	TS        int64           `json:"ts"`
	Node      string          `json:"node"`
	WrittenAt int64           `json:"writtenAt"`
}

// gossip carries a node's whole store to a peer. It gets no reply.
type gossip struct {
	Type    string           `json:"type"`
	Entries map[string]entry `json:"entries"`
}

type server struct {
	node *maelstrom.Node

	mu       sync.Mutex       // guards the fields below
	store    map[string]entry // an entry is replaced, but never modified
	samples  []int64          // in ms
	writes   int
	messages int
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, store: map[string]entry{}}
	n.Handle("init", s.handleInit)
	n.Handle("bench_write", s.handleBenchWrite)
	n.Handle("gossip", s.handleGossip)
	n.Handle("bench_read", s.handleBenchRead)
	n.Handle("bench_report", s.handleBenchReport)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) handleInit(msg maelstrom.Message) error {
	go s.runGossip()
	return nil
}

func (s *server) handleBenchWrite(msg maelstrom.Message) error {
	var req struct {
		Key   string          `json:"key"`
		Value json.RawMessage `json:"value"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	s.writes++
	now := time.Now().UnixMilli()
	s.store[req.Key] = entry{
		Value:     req.Value,
		TS:        max(now, s.store[req.Key].TS+1), // beats the entry it replaces
		Node:      s.node.ID(),
		WrittenAt: now,
	}
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "bench_write_ok"})
}

func (s *server) handleGossip(msg maelstrom.Message) error {
	var req gossip
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	now := time.Now().UnixMilli()
	for key, e := range req.Entries {
		// A repeat or a write that loses isn't stored, so it gives no sample.
		if current, ok := s.store[key]; !ok || wins(e, current) {
			s.store[key] = e
			s.samples = append(s.samples, now-e.WrittenAt)
		}
	}
	return nil
}

func (s *server) handleBenchRead(msg maelstrom.Message) error {
	var req struct {
		Key string `json:"key"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	e, ok := s.store[req.Key]
	s.mu.Unlock()
	if !ok {
		return maelstrom.NewRPCError(maelstrom.KeyDoesNotExist,
			fmt.Sprintf("Key not found: %q", req.Key))
	}
	return s.node.Reply(msg, map[string]any{
		"type": "bench_read_ok", "value": e.Value,
	})
}

func (s *server) handleBenchReport(msg maelstrom.Message) error {
	s.mu.Lock()
	writes, messages, keys := s.writes, s.messages, len(s.store)
	samples := slices.Clone(s.samples)
	s.mu.Unlock()

	perWrite := 0.0
	if writes > 0 {
		perWrite = float64(messages) / float64(writes)
	}
	slices.Sort(samples)
	return s.node.Reply(msg, map[string]any{
		"type":              "bench_report_ok",
		"total_writes":      writes,
		"total_gossip_msgs": messages,
		"msgs_per_write":    perWrite,
		"keys_stored":       keys,
		"convergence_ms": map[string]int64{
			"p50": percentile(samples, 50),
			"p95": percentile(samples, 95),
			"max": percentile(samples, 100),
		},
	})
}

func (s *server) runGossip() {
	for range time.Tick(gossipInterval) {
		s.mu.Lock()
		body := gossip{Type: "gossip", Entries: maps.Clone(s.store)}
		s.mu.Unlock()
		for _, peer := range s.pickPeers(fanout) {
			s.send(peer, body)
		}
	}
}

// send sends a message to a peer, and counts it.
func (s *server) send(peer string, body any) {
	s.mu.Lock()
	s.messages++
	s.mu.Unlock()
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

// wins reports whether e beats current. The higher timestamp wins, and then the
// higher node ID. An entry doesn't beat a copy of itself.
func wins(e, current entry) bool {
	if e.TS != current.TS {
		return e.TS > current.TS
	}
	return e.Node > current.Node
}

// percentile returns the lowest sample that at least percent of the samples
// don't exceed, or 0 if there are none.
func percentile(sorted []int64, percent int) int64 {
	if len(sorted) == 0 {
		return 0
	}
	rank := (percent*len(sorted) + 99) / 100 // rounded up
	return sorted[rank-1]
}
