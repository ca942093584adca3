// A correct 3b node that sends its set to each neighbor every 200 ms.
package main

import (
	"encoding/json"
	"slices"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

type body struct {
	Message  *int
	Messages []int
	Topology map[string][]string
}

func main() {
	n := maelstrom.NewNode()
	values, peers := []int{}, []string{}
	for _, kind := range []string{"topology", "broadcast", "sync", "read"} {
		kind := kind
		n.Handle(kind, func(m maelstrom.Message) error {
			var b body
			json.Unmarshal(m.Body, &b)
			if b.Topology != nil {
				peers = b.Topology[n.ID()]
			}
			if b.Message != nil {
				b.Messages = []int{*b.Message}
			}
			for _, v := range b.Messages {
				if !slices.Contains(values, v) {
					values = append(values, v)
				}
			}
			reply := map[string]any{"type": kind + "_ok"}
			if kind == "read" {
				reply["messages"] = values
			}
			return n.Reply(m, reply)
		})
	}
	go func() {
		for range time.Tick(200 * time.Millisecond) {
			for _, peer := range peers {
				n.RPC(peer, map[string]any{"type": "sync", "messages": values}, func(maelstrom.Message) error { return nil })
			}
		}
	}()
	n.Run()
}
