// Forward-once gossip: the first time a node sees a value, it forwards it to
// fanout random peers. That caps the cost at fanout messages per node, but
// delivery is probabilistic: a value can stop spreading before it reaches
// every node.
//
// Nothing is ever sent again, so a node that is cut off or restarts never
// catches up. Task 2.3 adds rounds that repair it.
package main

import (
	"encoding/json"
	"log"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

// gossip carries one value between peers. It gets no reply.
type gossip struct {
	Type    string `json:"type"`
	Message int    `json:"message"`
}

type server struct {
	node *maelstrom.Node

	mu     sync.Mutex // guards the fields below
	seen   map[int]bool
	fanout int
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, seen: map[int]bool{}, fanout: 2}
	n.Handle("topology", s.handleTopology)
	n.Handle("configure", s.handleConfigure)
	n.Handle("broadcast", s.handleBroadcast)
	n.Handle("gossip", s.handleGossip)
	n.Handle("read", s.handleRead)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

// Every node can reach every other, so this task doesn't need the topology. The
// library would exit if the message had no handler.
func (s *server) handleTopology(msg maelstrom.Message) error {
	return s.node.Reply(msg, map[string]any{"type": "topology_ok"})
}

func (s *server) handleConfigure(msg maelstrom.Message) error {
	var req struct {
		Fanout int `json:"fanout"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	s.fanout = req.Fanout
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "configure_ok"})
}

func (s *server) handleBroadcast(msg maelstrom.Message) error {
	var req struct {
		Message int `json:"message"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	if err := s.storeAndForward(req.Message, msg.Src); err != nil {
		return err
	}
	return s.node.Reply(msg, map[string]any{"type": "broadcast_ok"})
}

func (s *server) handleGossip(msg maelstrom.Message) error {
	var req gossip
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	return s.storeAndForward(req.Message, msg.Src)
}

// storeAndForward stores a value, and forwards it if it's new.
func (s *server) storeAndForward(value int, src string) error {
	s.mu.Lock()
	isNew := !s.seen[value]
	s.seen[value] = true
	fanout := s.fanout
	s.mu.Unlock()
	if !isNew {
		return nil
	}

	body := gossip{Type: "gossip", Message: value}
	for _, peer := range s.pickPeers(fanout, src) {
		if err := s.node.Send(peer, body); err != nil {
			return err
		}
	}
	return nil
}

// pickPeers picks up to count peers other than src, uniformly at random and
// without replacement.
func (s *server) pickPeers(count int, src string) []string {
	// Exclude the sender before sampling. Removing it afterward would reduce the
	// fanout.
	var pool []string
	for _, id := range s.node.NodeIDs() {
		if id != s.node.ID() && id != src {
			pool = append(pool, id)
		}
	}
	rand.Shuffle(len(pool), func(i, j int) {
		pool[i], pool[j] = pool[j], pool[i]
	})
	return pool[:min(count, len(pool))]
}

func (s *server) handleRead(msg maelstrom.Message) error {
	s.mu.Lock()
	values := slices.AppendSeq([]int{}, maps.Keys(s.seen))
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "read_ok", "messages": values})
}
