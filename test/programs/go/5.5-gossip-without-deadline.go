// A PN-counter whose gossip loop stops at the first lost message.
package main

import (
	"context"
	"encoding/json"
	"log"
	"maps"
	"sync"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

type body = map[string]any

var (
	n  = maelstrom.NewNode()
	mu sync.Mutex
	// Each node has two keys: its ID after "+", and after "-".
	totals = map[string]int{}
)

func gossip() {
	for range time.Tick(500 * time.Millisecond) {
		mu.Lock()
		state := body{"type": "gossip", "totals": maps.Clone(totals)}
		mu.Unlock()
		for _, peer := range n.NodeIDs() {
			if peer != n.ID() {
				n.SyncRPC(context.Background(), peer, state) // has no deadline
			}
		}
	}
}

func main() {
	n.Handle("init", func(maelstrom.Message) error {
		go gossip()
		return nil
	})
	n.Handle("add", func(msg maelstrom.Message) error {
		var request struct{ Delta int }
		json.Unmarshal(msg.Body, &request)
		mu.Lock()
		defer mu.Unlock()
		totals["+"+n.ID()] += max(request.Delta, 0)
		totals["-"+n.ID()] += max(-request.Delta, 0)
		return n.Reply(msg, body{"type": "add_ok"})
	})
	n.Handle("gossip", func(msg maelstrom.Message) error {
		var request struct{ Totals map[string]int }
		json.Unmarshal(msg.Body, &request)
		mu.Lock()
		defer mu.Unlock()
		for key, total := range request.Totals {
			totals[key] = max(totals[key], total)
		}
		return n.Reply(msg, body{"type": "gossip_ok"})
	})
	n.Handle("read", func(msg maelstrom.Message) error {
		mu.Lock()
		defer mu.Unlock()
		value := 0
		for _, id := range n.NodeIDs() {
			value += totals["+"+id] - totals["-"+id]
		}
		return n.Reply(msg, body{"type": "read_ok", "value": value})
	})
	log.Fatal(n.Run())
}
