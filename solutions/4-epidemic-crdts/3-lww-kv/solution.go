// A last-writer-wins (LWW) store. For each key, a merge keeps the entry with
// the higher timestamp, and breaks a tie by node ID. That maximum is
// commutative, associative and idempotent, so the gossip of 4.1 is enough.
//
// This assumes that the store is small enough to send in every round, and
// that nodes don't restart. A restarted node has no entry to stay ahead of,
// so its write can lose to an older one. Task 5.6 replicates a store in
// 1,400-byte packets.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"maps"
	"math/rand/v2"
	"sync"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

const (
	fanout         = 2
	gossipInterval = 200 * time.Millisecond
)

// epsilonSeconds is the step that puts a write ahead of the one it replaces.
// Near the current Unix time, float64 values are 2.4e-7 apart, so a much
// smaller step would be lost to rounding.
const epsilonSeconds = 1e-6

// An entry is one write. Its value can be any JSON, so it stays encoded.
type entry struct {
	Value json.RawMessage `json:"value"`
	TS    float64         `json:"ts"` // in seconds
	Node  string          `json:"node"`
}

// wins reports whether e beats current. The higher timestamp wins, and then the
// higher node ID.
func wins(e, current entry) bool {
	if e.TS != current.TS {
		return e.TS > current.TS
	}
	return e.Node > current.Node
}

// kvMerge comes from clients and from peers. Only a client's has a msg_id.
type kvMerge struct {
	maelstrom.MessageBody
	Entries map[string]entry `json:"entries"`
}

type server struct {
	node *maelstrom.Node

	mu    sync.Mutex       // guards store
	store map[string]entry // an entry is replaced, but never modified
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, store: map[string]entry{}}
	n.Handle("init", s.handleInit)
	n.Handle("write", s.handleWrite)
	n.Handle("kv_read", s.handleKVRead)
	n.Handle("kv_merge", s.handleKVMerge)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) handleInit(msg maelstrom.Message) error {
	go s.runGossip()
	return nil
}

func (s *server) handleWrite(msg maelstrom.Message) error {
	var req struct {
		Key   string          `json:"key"`
		Value json.RawMessage `json:"value"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	ts := s.write(req.Key, req.Value)
	return s.node.Reply(msg, map[string]any{"type": "write_ok", "ts": ts})
}

// write stores a client's value, and returns its timestamp. It holds the lock
// throughout, so that two writes can't get the same one.
func (s *server) write(key string, value json.RawMessage) float64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	ts := float64(time.Now().UnixMilli()) / 1000
	// A write must beat the current entry, even if this clock jumped back or
	// lags the last writer's.
	if current, ok := s.store[key]; ok {
		ts = max(ts, current.TS+epsilonSeconds)
	}
	s.merge(key, entry{Value: value, TS: ts, Node: s.node.ID()})
	return ts
}

// merge stores an entry if it wins. The caller must hold s.mu.
func (s *server) merge(key string, e entry) {
	if current, ok := s.store[key]; !ok || wins(e, current) {
		s.store[key] = e
	}
}

func (s *server) handleKVRead(msg maelstrom.Message) error {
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
		"type": "kv_read_ok", "key": req.Key, "value": e.Value, "ts": e.TS,
	})
}

func (s *server) handleKVMerge(msg maelstrom.Message) error {
	var req kvMerge
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	for key, e := range req.Entries {
		s.merge(key, e)
	}
	s.mu.Unlock()
	// A reply to a Send would make the peer exit.
	if req.MsgID == 0 {
		return nil
	}
	return s.node.Reply(msg, map[string]any{"type": "kv_merge_ok"})
}

func (s *server) runGossip() {
	for range time.Tick(gossipInterval) {
		s.mu.Lock()
		body := kvMerge{Type: "kv_merge", Entries: maps.Clone(s.store)}
		s.mu.Unlock()
		for _, peer := range s.pickPeers(fanout) {
			if err := s.node.Send(peer, body); err != nil {
				log.Printf("gossip to %s: %v", peer, err)
			}
		}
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
