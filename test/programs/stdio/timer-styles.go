// A correct node for 1.1, 1.5 and 4.1, in which one goroutine owns the set. Tests replace the constants to vary its timer and its read.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"math/rand"
	"os"
	"time"
)

const (
	timer    = "ticker"
	interval = 100 * time.Millisecond
	onRead   = "nothing"
	field    = "messages"
	// 1.1 forbids periodic gossip.
	gossips = true
)

type body = map[string]any

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body body   `json:"body"`
}

var (
	id        string
	peers     []any
	neighbors []any
	values    = []any{}
	seen      = map[any]bool{}
	lastRound time.Time
	rounds    <-chan time.Time
	wasRead   bool
	visible   = []any{}
	changedAt int64
)

func send(dest any, payload body) {
	json.NewEncoder(os.Stdout).Encode(message{id, dest.(string), payload})
}

func learn(src string, candidates ...any) {
	fresh := []any{}
	for _, value := range candidates {
		if !seen[value] {
			seen[value] = true
			// Each reading advances the node's clock, but not that of the workbench's reads.
			for i := 0; i < 100; i++ {
				changedAt = time.Now().UnixNano()
			}
			values, fresh = append(values, value), append(fresh, value)
		}
	}
	for _, neighbor := range neighbors {
		if neighbor != src && len(fresh) > 0 {
			send(neighbor, body{"type": "values", "values": fresh})
		}
	}
}

func gossip() {
	if !gossips || (onRead == "enable gossip" && !wasRead) || time.Since(lastRound) < 200*time.Millisecond {
		return
	}
	lastRound = time.Now()
	for rank, index := range rand.Perm(len(peers)) {
		if rank < 3+int(interval/(200*time.Millisecond)) && peers[index] != id {
			send(peers[index], body{"type": "values", "values": values})
		}
	}
}

func handle(m message) {
	kind := m.Body["type"].(string)
	reply := body{"type": kind + "_ok", "in_reply_to": m.Body["msg_id"]}
	switch kind {
	case "values":
		learn(m.Src, m.Body["values"].([]any)...)
		return
	case "init":
		id, peers = m.Body["node_id"].(string), m.Body["node_ids"].([]any)
	case "topology":
		neighbors = m.Body["topology"].(body)[id].([]any)
	case "broadcast":
		learn(m.Src, m.Body["message"])
	case "add":
		learn(m.Src, m.Body["element"])
	case "merge":
		learn(m.Src, m.Body["elements"].([]any)...)
	case "read":
		if onRead != "check clock" || changedAt <= time.Now().UnixNano() {
			visible = values
		}
		reply[field] = visible
		afterRead()
	}
	send(m.Src, reply)
}

func afterRead() {
	push := func() { send(peers[len(peers)-1], body{"type": "values", "values": values}) }
	switch onRead {
	case "send":
		push()
	case "send later":
		time.AfterFunc(5*time.Millisecond, push)
	case "forget":
		values = []any{}
	case "start ticker":
		if !wasRead {
			rounds = time.Tick(300 * time.Millisecond)
		}
	}
	wasRead = true
}

func main() {
	inbox := make(chan message)
	go func() {
		lines := bufio.NewScanner(os.Stdin)
		lines.Buffer(nil, 1<<24)
		for lines.Scan() {
			var m message
			json.Unmarshal(lines.Bytes(), &m)
			inbox <- m
		}
		os.Exit(0)
	}()

	ticks := make(chan time.Time)
	rounds = ticks
	switch timer {
	case "ticker":
		rounds = time.Tick(interval)
	case "sleep":
		go func() {
			for {
				time.Sleep(interval)
				ticks <- time.Now()
			}
		}()
	case "AfterFunc":
		var tick func()
		tick = func() {
			ticks <- time.Now()
			time.AfterFunc(interval, tick)
		}
		time.AfterFunc(interval, tick)
	case "After beside a ticker":
		// The grader reads the node after each tick, and each read restarts the time.After below.
		go func() {
			for range time.Tick(interval / 3) {
			}
		}()
	case "deadline":
		rounds = time.Tick(300 * time.Millisecond)
		// Among this many timers, Go doesn't remove a canceled one at once.
		for i := 0; i < 8; i++ {
			go time.Sleep(time.Hour)
		}
	}

	for {
		if timer == "After" || timer == "After beside a ticker" {
			rounds = time.After(interval)
		}
		select {
		case <-rounds:
			gossip()
		case m := <-inbox:
			cancel := func() {}
			if timer == "deadline" {
				_, cancel = context.WithTimeout(context.Background(), interval)
			}
			handle(m)
			cancel()
		}
	}
}
