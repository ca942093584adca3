// Task 4.5: Benchmark Gossip KV Store Performance
//
// Read the task with: npx workbench show 4.5
// The Go API is documented in ../../.workbench/types/go-api.md.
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

// As in 4.3, TS and Node decide which write wins. Here, TS is in ms. You can
// add fields, but only exported ones are sent.
type entry struct {
	Value json.RawMessage `json:"value"`
	TS    int64           `json:"ts"`
	Node  string          `json:"node"`
}

// gossip carries a node's whole store to a peer. It gets no reply.
type gossip struct {
	Type    string           `json:"type"`
	Entries map[string]entry `json:"entries"`
}

type server struct {
	node *maelstrom.Node

	// Each message is handled in its own goroutine. mu guards the fields below.
	mu       sync.Mutex
	store    map[string]entry
	samples  []int64 // Add yours, in ms. bench_report summarizes them.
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

// A client sends the key and value to store. Reply with bench_write_ok.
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
	// A write must beat the entry that it replaces, so ts can run ahead of the
	// clock.
	ts := max(time.Now().UnixMilli(), s.store[req.Key].TS+1)
	e := entry{Value: req.Value, TS: ts, Node: s.node.ID()}
	_ = e // TODO: finish the entry, and store it.
	s.mu.Unlock()
	return maelstrom.NewRPCError(maelstrom.NotSupported,
		"Not written yet: store an entry for "+req.Key+
			" that lets a peer take its sample.")
}

func (s *server) handleGossip(msg maelstrom.Message) error {
	var req gossip
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for key, e := range req.Entries {
		if current, ok := s.store[key]; !ok || wins(e, current) {
			s.store[key] = e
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

// send sends a message to a peer, and counts it. If you add messages, use this
// instead of s.node.Send, and call it without holding s.mu.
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
