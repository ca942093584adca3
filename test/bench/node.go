// A broadcast node in the style of Maelstrom's Go library: a goroutine, a log line and a reply for each message.
// n0 is the hub of a star. The library itself costs more, since it encodes each reply three times.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"sync"
	"time"
)

// How long values are collected before they're sent; the benchmark sets it.
const batchMs = 0

type message struct {
	Src  string         `json:"src"`
	Dest string         `json:"dest"`
	Body map[string]any `json:"body"`
}

var (
	lock    sync.Mutex
	id      string
	peers   = []any{"n0"}
	values  = []any{}
	pending = map[any][]any{}
	sent    int
)

func send(dest string, body map[string]any) {
	sent++
	body["msg_id"] = sent
	line, _ := json.Marshal(message{id, dest, body})
	log.Printf("Sent %s", line)
	fmt.Printf("%s\n", line)
}

func flush() {
	for peer, batch := range pending {
		send(peer.(string), map[string]any{"type": "gossip", "messages": batch})
		delete(pending, peer)
	}
}

func learn(from string, batch ...any) {
	values = append(values, batch...)
	for _, peer := range peers {
		if peer != from {
			pending[peer] = append(pending[peer], batch...)
		}
	}
	if batchMs == 0 {
		flush()
	}
}

func handle(m message) {
	lock.Lock()
	defer lock.Unlock()
	reply := map[string]any{"type": m.Body["type"].(string) + "_ok", "in_reply_to": m.Body["msg_id"]}
	switch m.Body["type"] {
	case "init":
		if id = m.Body["node_id"].(string); id == "n0" {
			peers = m.Body["node_ids"].([]any)[1:]
		}
	case "broadcast":
		learn(m.Src, m.Body["message"])
	case "gossip":
		learn(m.Src, m.Body["messages"].([]any)...)
	case "read":
		reply["messages"] = values
	case "gossip_ok":
		return
	}
	send(m.Src, reply)
}

func main() {
	go func() {
		for range time.Tick(batchMs * time.Millisecond) {
			lock.Lock()
			flush()
			lock.Unlock()
		}
	}()
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		var m message
		if err := json.Unmarshal(input.Bytes(), &m); err != nil {
			panic(err)
		}
		log.Printf("Received %s", input.Bytes())
		go handle(m)
	}
}
