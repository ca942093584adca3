// Bug: no tie-breaker. On equal timestamps, the local entry wins.
package main

import (
	"encoding/json"
	"log"
	"math/rand/v2"
	"sync"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

type entry struct {
	Value json.RawMessage `json:"value"`
	TS    float64         `json:"ts"`
	Node  string          `json:"node"`
}

type server struct {
	node *maelstrom.Node

	mu    sync.Mutex // guards store
	store map[string]entry
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, store: map[string]entry{}}
	n.Handle("init", func(maelstrom.Message) error {
		go s.gossipForever()
		return nil
	})
	n.Handle("write", s.handleWrite)
	n.Handle("kv_read", s.handleRead)
	n.Handle("kv_merge", s.handleMerge)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

// merge needs s.mu to be held.
func (s *server) merge(key string, e entry) {
	old, ok := s.store[key]
	if !ok || e.TS > old.TS {
		s.store[key] = e
	}
}

func (s *server) handleWrite(msg maelstrom.Message) error {
	var req struct {
		Key   string
		Value json.RawMessage
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	ts := max(float64(time.Now().UnixMilli())/1000, s.store[req.Key].TS+0.001)
	s.merge(req.Key, entry{Value: req.Value, TS: ts, Node: s.node.ID()})
	return s.node.Reply(msg, map[string]any{"type": "write_ok", "ts": ts})
}

func (s *server) handleRead(msg maelstrom.Message) error {
	var req struct{ Key string }
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	e, ok := s.store[req.Key]
	if !ok {
		return maelstrom.NewRPCError(maelstrom.KeyDoesNotExist, "not found")
	}
	return s.node.Reply(msg, map[string]any{"type": "kv_read_ok", "key": req.Key, "value": e.Value, "ts": e.TS})
}

func (s *server) handleMerge(msg maelstrom.Message) error {
	var req struct {
		maelstrom.MessageBody
		Entries map[string]entry
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for key, e := range req.Entries {
		s.merge(key, e)
	}
	if req.MsgID == 0 {
		return nil
	}
	return s.node.Reply(msg, map[string]any{"type": "kv_merge_ok"})
}

func (s *server) gossipForever() {
	for range time.Tick(200 * time.Millisecond) {
		if peer := s.pickPeer(); peer != "" {
			s.mu.Lock()
			s.send(peer, map[string]any{"type": "kv_merge", "entries": s.store})
			s.mu.Unlock()
		}
	}
}

// pickPeer returns "" if the node is alone.
func (s *server) pickPeer() string {
	ids := s.node.NodeIDs()
	for _, i := range rand.Perm(len(ids)) {
		if ids[i] != s.node.ID() {
			return ids[i]
		}
	}
	return ""
}

func (s *server) send(dest string, body any) {
	if err := s.node.Send(dest, body); err != nil {
		log.Printf("send to %s: %v", dest, err)
	}
}
