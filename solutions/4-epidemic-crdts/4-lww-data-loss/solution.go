// One store with two modes. "vv" keeps concurrent writes as siblings, until a
// write dominates them. "lww" keeps one write, as in 4.3, and loses the others.
//
// This assumes that a client's last write is in its context, or was counted by
// this node. Otherwise, two writes could get the same vector, and one would be
// lost. It also assumes that the store is small enough to send in every round.
package main

import (
	"encoding/json"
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
	epsilonSeconds = 1e-6
)

// A version vector has one count for each client. A missing count is 0.
type vector map[string]int

// dominatesOrEquals reports whether no count in a is lower than the same
// client's count in b.
func dominatesOrEquals(a, b vector) bool {
	for client, count := range b {
		if a[client] < count {
			return false
		}
	}
	return true
}

// A version is one write. vv mode compares VC, and lww mode TS and then Node.
type version struct {
	Value json.RawMessage `json:"value"`
	VC    vector          `json:"vc"`
	TS    float64         `json:"ts"` // in seconds
	Node  string          `json:"node"`
}

// wins reports whether v beats current. The higher timestamp wins, and then the
// higher node ID.
func wins(v, current version) bool {
	if v.TS != current.TS {
		return v.TS > current.TS
	}
	return v.Node > current.Node
}

// gossip is the only message between nodes. It gets no reply.
type gossip struct {
	Type    string               `json:"type"`
	Entries map[string][]version `json:"entries"`
}

type clientKey struct{ client, key string }

type server struct {
	node *maelstrom.Node

	mu   sync.Mutex // guards the fields below
	mode string
	// A stored slice or vector is never modified, so it stays safe to read after
	// Unlock.
	store       map[string][]version
	writeCounts map[clientKey]int // how often each client has written each key
}

func main() {
	n := maelstrom.NewNode()
	s := &server{
		node:        n,
		mode:        "vv",
		store:       map[string][]version{},
		writeCounts: map[clientKey]int{},
	}
	n.Handle("init", s.handleInit)
	n.Handle("set_mode", s.handleSetMode)
	n.Handle("vv_write", s.handleVVWrite)
	n.Handle("vv_read", s.handleVVRead)
	n.Handle("gossip", s.handleGossip)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) handleInit(msg maelstrom.Message) error {
	go s.runGossip()
	return nil
}

func (s *server) handleSetMode(msg maelstrom.Message) error {
	var req struct {
		Mode string `json:"mode"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	s.mode = req.Mode
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "set_mode_ok"})
}

func (s *server) handleVVWrite(msg maelstrom.Message) error {
	var req struct {
		Key     string          `json:"key"`
		Value   json.RawMessage `json:"value"`
		Context vector          `json:"context"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	vc := s.nextVector(msg.Src, req.Key, req.Context)
	ts := s.nextTS(req.Key)
	s.merge(req.Key, version{Value: req.Value, VC: vc, TS: ts, Node: s.node.ID()})
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "vv_write_ok", "vc": vc})
}

// nextVector counts a write, and returns its vector. The caller must hold s.mu.
func (s *server) nextVector(client, key string, context vector) vector {
	// The context may be out of date. So may this node's count, if the client
	// has written elsewhere.
	id := clientKey{client, key}
	s.writeCounts[id] = max(s.writeCounts[id], context[client]) + 1
	vc := vector{}
	maps.Copy(vc, context)
	vc[client] = s.writeCounts[id]
	return vc
}

// nextTS returns a timestamp with which a write in lww mode beats the version
// that it replaces. The caller must hold s.mu.
func (s *server) nextTS(key string) float64 {
	ts := float64(time.Now().UnixMilli()) / 1000
	if stored := s.store[key]; len(stored) > 0 {
		ts = max(ts, stored[0].TS+epsilonSeconds)
	}
	return ts
}

// merge stores a version unless it loses, and drops the ones that it replaces.
// The caller must hold s.mu.
func (s *server) merge(key string, v version) {
	stored := s.store[key]
	if s.mode == "lww" {
		if len(stored) == 0 || wins(v, stored[0]) {
			s.store[key] = []version{v}
		}
		return
	}
	var siblings []version
	for _, old := range stored {
		// An equal vector is a repeat of the same write.
		if dominatesOrEquals(old.VC, v.VC) {
			return
		}
		if !dominatesOrEquals(v.VC, old.VC) {
			siblings = append(siblings, old)
		}
	}
	s.store[key] = append(siblings, v)
}

func (s *server) handleVVRead(msg maelstrom.Message) error {
	var req struct {
		Key string `json:"key"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	versions := s.store[req.Key]
	s.mu.Unlock()
	if len(versions) == 0 {
		return maelstrom.NewRPCError(maelstrom.KeyDoesNotExist, "Key not found")
	}
	values := make([]map[string]any, len(versions))
	for i, v := range versions {
		values[i] = map[string]any{"value": v.Value, "vc": v.VC}
	}
	return s.node.Reply(msg, map[string]any{
		"type": "vv_read_ok", "values": values,
	})
}

func (s *server) handleGossip(msg maelstrom.Message) error {
	var req gossip
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for key, versions := range req.Entries {
		for _, v := range versions {
			s.merge(key, v)
		}
	}
	return nil
}

func (s *server) runGossip() {
	for range time.Tick(gossipInterval) {
		s.mu.Lock()
		body := gossip{Type: "gossip", Entries: maps.Clone(s.store)}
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
