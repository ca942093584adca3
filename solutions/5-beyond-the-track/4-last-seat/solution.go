// A bounded counter using escrow. Each node sells only its own share of the
// seats, so a sale needs no coordination. When a node runs out, it requests
// seats from its peers.
//
// A grant carries the cumulative total given to that peer, which makes it
// idempotent: a duplicate changes nothing, and a lost grant is safe to resend.
//
// This assumes that nodes don't restart. A node that forgets its sales can sell
// the same seats again, so real escrow writes each sale and grant to disk
// before it replies.
package main

import (
	"encoding/json"
	"log"
	"maps"
	"slices"
	"sync"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

const (
	// Well under the client's 1 s timeout, so that an unreachable peer can't
	// stall a purchase.
	askTimeout     = 400 * time.Millisecond
	resendInterval = 500 * time.Millisecond
)

// grant is the reply to an ask, and is also resent as a one-way message.
type grant struct {
	maelstrom.MessageBody
	TotalGranted int `json:"totalGranted"`
}

type server struct {
	node *maelstrom.Node

	mu       sync.Mutex // guards the fields below
	share    int
	sold     int
	granted  map[string]int // all the seats ever given to each peer
	received map[string]int // all the seats ever received from each peer
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, granted: map[string]int{}, received: map[string]int{}}
	n.Handle("init", s.handleInit)
	n.Handle("open", s.handleOpen)
	n.Handle("buy", s.handleBuy)
	n.Handle("left", s.handleLeft)
	n.Handle("ask", s.handleAsk)
	n.Handle("grant", s.handleGrant)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) handleInit(msg maelstrom.Message) error {
	go func() {
		for range time.Tick(resendInterval) {
			s.resendGrants()
		}
	}()
	return nil
}

func (s *server) handleOpen(msg maelstrom.Message) error {
	var req struct {
		Seats int `json:"seats"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	ids := s.node.NodeIDs()
	share := req.Seats / len(ids)
	if slices.Index(ids, s.node.ID()) < req.Seats%len(ids) {
		share++
	}
	s.mu.Lock()
	s.share = share
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "open_ok"})
}

func (s *server) handleBuy(msg maelstrom.Message) error {
	if !s.sell() {
		var wg sync.WaitGroup
		for _, peer := range s.node.NodeIDs() {
			if peer != s.node.ID() {
				wg.Go(func() { s.requestSeats(peer) })
			}
		}
		wg.Wait()
		if !s.sell() {
			return maelstrom.NewRPCError(maelstrom.PreconditionFailed, "none left")
		}
	}
	return s.node.Reply(msg, map[string]any{"type": "buy_ok"})
}

func (s *server) handleLeft(msg maelstrom.Message) error {
	s.mu.Lock()
	left := s.seatsLeft()
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "left_ok", "left": left})
}

// Grant half of the seats left, rounded up so that the last one can move.
func (s *server) handleAsk(msg maelstrom.Message) error {
	s.mu.Lock()
	s.granted[msg.Src] += (s.seatsLeft() + 1) / 2
	total := s.granted[msg.Src]
	s.mu.Unlock()
	return s.node.Reply(msg, grant{Type: "ask_ok", TotalGranted: total})
}

func (s *server) handleGrant(msg maelstrom.Message) error {
	var req grant
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.received[msg.Src] = max(s.received[msg.Src], req.TotalGranted)
	return nil
}

// sell sells one seat, and reports whether there was one. It checks and counts
// under one lock, so that two buyers can't both get the last seat.
func (s *server) sell() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.seatsLeft() == 0 {
		return false
	}
	s.sold++
	return true
}

// seatsLeft is this node's balance. The caller must hold s.mu.
func (s *server) seatsLeft() int {
	return s.share + sum(s.received) - sum(s.granted) - s.sold
}

// requestSeats returns once the peer's grant is recorded, or after askTimeout.
// Unlike SyncRPC, the callback also takes a reply that comes later. If none
// ever does, the library keeps the callback.
func (s *server) requestSeats(peer string) {
	done := make(chan struct{})
	onReply := func(msg maelstrom.Message) error {
		defer close(done)
		return s.handleGrant(msg)
	}
	if err := s.node.RPC(peer, map[string]any{"type": "ask"}, onReply); err != nil {
		log.Printf("ask to %s: %v", peer, err)
		return
	}
	select {
	case <-done:
	case <-time.After(askTimeout):
	}
}

// Without resends, a lost reply could strand seats that neither node can sell.
func (s *server) resendGrants() {
	s.mu.Lock()
	granted := maps.Clone(s.granted)
	s.mu.Unlock()

	for _, peer := range s.node.NodeIDs() {
		if granted[peer] == 0 {
			continue
		}
		body := grant{Type: "grant", TotalGranted: granted[peer]}
		if err := s.node.Send(peer, body); err != nil {
			log.Printf("grant to %s: %v", peer, err)
		}
	}
}

func sum(amounts map[string]int) int {
	total := 0
	for _, amount := range amounts {
		total += amount
	}
	return total
}
