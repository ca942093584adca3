// A flood with the bug that a test puts in `bug`. It finds a line by the comment at its end.
package main

import (
	"context"
	"encoding/json"
	"log"
	"slices"
	"sync"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

const bug = "none"

type body = map[string]any

var (
	n         = maelstrom.NewNode()
	mu        sync.Mutex
	values    = []int{}
	neighbors []string
	outbox    = make(chan int)
	unmade    chan int
)

func learn(value int) (peers []string) {
	mu.Lock() // learn locks
	if slices.Contains(values, value) {
		if bug != "forgotten-unlock" {
			mu.Unlock()
		}
		return nil // returns early
	}
	values = append(values, value)
	if bug == "lock-across-rpc" {
		for _, peer := range neighbors {
			n.SyncRPC(context.Background(), peer, body{"type": "broadcast", "message": value}) // waits for a peer
		}
	}
	if bug == "locks-twice" {
		log.Print(count())
	}
	peers = neighbors
	mu.Unlock()
	return peers
}

func count() int {
	mu.Lock() // count locks
	defer mu.Unlock()
	return len(values)
}

func broadcast(msg maelstrom.Message) error {
	var request struct{ Message int }
	json.Unmarshal(msg.Body, &request)
	if bug == "no-reply-to-repeat" && slices.Contains(values, request.Message) {
		return nil
	}
	for _, peer := range learn(request.Message) {
		n.RPC(peer, body{"type": "broadcast", "message": request.Message}, func(maelstrom.Message) error { return nil })
	}
	if bug == "defers-in-loop" {
		go func() {
			for range 2 {
				mu.Lock() // locks in a loop
				defer mu.Unlock()
			}
		}()
	}
	if bug == "channel-send" {
		outbox <- request.Message // sends on a channel
	}
	if bug == "nil-channel" {
		unmade <- request.Message // sends on nil
	}
	if bug == "no-reply" {
		return nil
	}
	if bug == "no-reply-to-repeat" {
		defer func() { <-outbox }()
	}
	return n.Reply(msg, body{"type": "broadcast_ok"})
}

func read(msg maelstrom.Message) error {
	mu.Lock() // read locks
	reply := body{"type": "read_ok", "messages": slices.Clone(values)}
	if bug == "read-invents-value" && len(values) > 0 {
		reply["messages"] = append(slices.Clone(values), -7) // invents a value
	}
	if bug != "read-leaks-lock" || len(values) == 0 {
		mu.Unlock()
	}
	return n.Reply(msg, reply)
}

func main() {
	n.Handle("init", func(maelstrom.Message) error {
		if bug == "blocked-init" {
			<-outbox // init waits
		}
		if bug == "defers-in-ticker" {
			go func() {
				for range time.Tick(50 * time.Millisecond) {
					mu.Lock() // locks on a tick
					defer mu.Unlock()
				}
			}()
		}
		if bug == "timer-invents-value" {
			time.AfterFunc(50*time.Millisecond, func() { learn(-7) }) // sets a timer
		}
		return nil
	})
	n.Handle("topology", func(msg maelstrom.Message) error {
		var request struct{ Topology map[string][]string }
		json.Unmarshal(msg.Body, &request)
		neighbors = request.Topology[n.ID()]
		return n.Reply(msg, body{"type": "topology_ok"})
	})
	n.Handle("broadcast", broadcast)
	n.Handle("read", read)
	log.Fatal(n.Run())
}
