// Repair: sends the digest alone, and the values only after a mismatch.
package main

import (
	"crypto/sha256"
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

type exchange struct {
	Type     string `json:"type"`
	Digest   string `json:"digest,omitempty"`
	Messages []int  `json:"messages,omitempty"`
}

type server struct {
	node *maelstrom.Node

	mu   sync.Mutex // guards seen
	seen map[int]bool
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, seen: map[int]bool{}}
	n.Handle("init", func(maelstrom.Message) error {
		go s.exchangeForever()
		return nil
	})
	for _, name := range []string{"sync", "mismatch", "values"} {
		n.Handle(name, s.handleExchange)
	}
	n.Handle("broadcast", s.handleBroadcast)
	n.Handle("digest", s.handleDigest)
	n.Handle("read", s.handleRead)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) exchangeForever() {
	for range time.Tick(450 * time.Millisecond) {
		body := exchange{Type: "sync", Digest: s.digest()}
		if peer := s.pickPeer(); peer != "" {
			s.send(peer, body)
		}
	}
}

func (s *server) handleExchange(msg maelstrom.Message) error {
	var req exchange
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	for _, value := range req.Messages {
		s.seen[value] = true
	}
	s.mu.Unlock()
	if req.Type == "sync" && req.Digest != s.digest() {
		s.send(msg.Src, exchange{Type: "mismatch", Messages: s.values()})
	}
	if req.Type == "mismatch" {
		s.send(msg.Src, exchange{Type: "values", Messages: s.values()})
	}
	return nil
}

func (s *server) handleBroadcast(msg maelstrom.Message) error {
	var req struct{ Message int }
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	s.seen[req.Message] = true
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "broadcast_ok"})
}

func (s *server) handleDigest(msg maelstrom.Message) error {
	return s.node.Reply(msg, exchange{Type: "digest_ok", Digest: s.digest()})
}

func (s *server) digest() string {
	sum := sha256.Sum256(fmt.Append(nil, s.values()))
	return fmt.Sprintf("%x", sum[:8])
}

func (s *server) handleRead(msg maelstrom.Message) error {
	return s.node.Reply(msg, map[string]any{"type": "read_ok", "messages": s.values()})
}

func (s *server) values() []int {
	s.mu.Lock()
	defer s.mu.Unlock()
	values := slices.AppendSeq([]int{}, maps.Keys(s.seen))
	slices.Sort(values)
	return values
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
