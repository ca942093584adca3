// Anti-entropy with a digest. If two nodes agree, an exchange is one short
// message. If they differ, it takes up to three, and repairs both nodes:
//
//	compare   "This is my digest."
//	differs   "Mine differs. Here are my values."
//	missing   "And here are the ones that you lack."
//
// Nothing is retried, because a later exchange finds the same difference.
//
// This assumes that the set fits in one message: the library can't receive one
// of 64 KiB. For a larger set, compare and repair it in buckets.
package main

import (
	"crypto/sha256"
	"encoding/hex"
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

const exchangeInterval = 400 * time.Millisecond

type compare struct {
	Type   string `json:"type"`
	Digest string `json:"digest"`
}

// repair is a "differs" or a "missing".
type repair struct {
	Type   string `json:"type"`
	Values []int  `json:"values"`
}

type server struct {
	node *maelstrom.Node

	mu   sync.Mutex // guards the fields below
	seen map[int]bool
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, seen: map[int]bool{}}
	n.Handle("init", s.handleInit)
	n.Handle("compare", s.handleCompare)
	n.Handle("differs", s.handleDiffers)
	n.Handle("missing", s.handleMissing)
	n.Handle("broadcast", s.handleBroadcast)
	n.Handle("digest", s.handleDigest)
	n.Handle("read", s.handleRead)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

// computeDigest hashes a set. It sorts the values, because a map yields them in
// random order. The commas keep {1, 2} and {12} apart. The result is a string,
// because Reply would round a 64-bit integer.
func computeDigest(values []int) string {
	hash := sha256.New()
	for _, value := range slices.Sorted(slices.Values(values)) {
		fmt.Fprintf(hash, "%d,", value)
	}
	return hex.EncodeToString(hash.Sum(nil)[:8])
}

func (s *server) handleInit(msg maelstrom.Message) error {
	go func() {
		for range time.Tick(exchangeInterval) {
			digest := computeDigest(s.snapshot())
			for _, peer := range s.pickPeers(1) {
				s.send(peer, compare{Type: "compare", Digest: digest})
			}
		}
	}()
	return nil
}

func (s *server) handleCompare(msg maelstrom.Message) error {
	var req compare
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	if values := s.snapshot(); computeDigest(values) != req.Digest {
		s.send(msg.Src, repair{Type: "differs", Values: values})
	}
	return nil
}

func (s *server) handleDiffers(msg maelstrom.Message) error {
	var req repair
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.store(req.Values...)
	theirs := make(map[int]bool, len(req.Values))
	for _, value := range req.Values {
		theirs[value] = true
	}
	missing := slices.DeleteFunc(s.snapshot(), func(value int) bool {
		return theirs[value]
	})
	if len(missing) > 0 {
		s.send(msg.Src, repair{Type: "missing", Values: missing})
	}
	return nil
}

func (s *server) handleMissing(msg maelstrom.Message) error {
	var req repair
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.store(req.Values...)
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

func (s *server) handleDigest(msg maelstrom.Message) error {
	digest := computeDigest(s.snapshot())
	return s.node.Reply(msg, map[string]any{"type": "digest_ok", "digest": digest})
}

func (s *server) handleRead(msg maelstrom.Message) error {
	values := s.snapshot()
	return s.node.Reply(msg, map[string]any{"type": "read_ok", "messages": values})
}

func (s *server) store(values ...int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, value := range values {
		s.seen[value] = true
	}
}

// snapshot returns a copy of the values, in any order. It's never nil.
func (s *server) snapshot() []int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.AppendSeq(make([]int, 0, len(s.seen)), maps.Keys(s.seen))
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
