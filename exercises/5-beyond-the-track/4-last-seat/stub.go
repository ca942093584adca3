// Task 5.4: Implement a Bounded Counter with Escrow
//
// Read the task with: npx workbench show 5.4
// The Go API is documented in ../../.workbench/types/go-api.md.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"maps"
	"slices"
	"sync"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

// This starter code oversells, because nothing stops two nodes from selling the
// same seat at once.
type server struct {
	node *maelstrom.Node

	// Each message is handled in its own goroutine. mu guards the fields below.
	mu    sync.Mutex
	seats int
	// This grow-only set (see task 4.1) holds the ID of every sale that this
	// node knows about.
	sales map[string]bool
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, sales: map[string]bool{}}
	n.Handle("init", s.handleInit)
	n.Handle("open", s.handleOpen)
	n.Handle("buy", s.handleBuy)
	n.Handle("left", s.handleLeft)
	n.Handle("sales", s.handleSales)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

// The node has no ID until init arrives. The library sends the reply.
func (s *server) handleInit(msg maelstrom.Message) error {
	go func() {
		for range time.Tick(100 * time.Millisecond) {
			s.gossip()
		}
	}()
	return nil
}

// The request has the total number of seats for sale.
func (s *server) handleOpen(msg maelstrom.Message) error {
	var req struct {
		Seats int `json:"seats"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	s.mu.Lock()
	s.seats = req.Seats
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "open_ok"})
}

// A client asks to buy one seat. Reply with buy_ok, or return error 22 if no
// seats are left.
func (s *server) handleBuy(msg maelstrom.Message) error {
	if !s.sell() {
		return maelstrom.NewRPCError(maelstrom.PreconditionFailed, "none left")
	}
	return s.node.Reply(msg, map[string]any{"type": "buy_ok"})
}

// The reply has the number of seats that this node can sell without asking a
// peer.
func (s *server) handleLeft(msg maelstrom.Message) error {
	s.mu.Lock()
	left := s.seatsLeft()
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "left_ok", "left": left})
}

func (s *server) handleSales(msg maelstrom.Message) error {
	var req struct {
		Names []string `json:"names"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	for _, saleID := range req.Names {
		s.sales[saleID] = true
	}
	return nil
}

// sell sells one seat, and reports whether there was one.
func (s *server) sell() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.seatsLeft() == 0 {
		return false
	}
	s.sales[fmt.Sprintf("%s-%d", s.node.ID(), len(s.sales))] = true
	return true
}

// The caller must hold s.mu.
func (s *server) seatsLeft() int {
	return max(0, s.seats-len(s.sales))
}

func (s *server) gossip() {
	s.mu.Lock()
	names := slices.AppendSeq([]string{}, maps.Keys(s.sales))
	s.mu.Unlock()

	body := map[string]any{"type": "sales", "names": names}
	for _, peer := range s.node.NodeIDs() {
		if peer == s.node.ID() {
			continue
		}
		if err := s.node.Send(peer, body); err != nil {
			log.Printf("sales to %s: %v", peer, err)
		}
	}
}
