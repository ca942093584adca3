// Each handler waits, sends or panics in a different way. Tests find a line by the comment at its end.
package main

import (
	"context"
	"fmt"
	"log"
	"strings"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

type body = map[string]any

var n = maelstrom.NewNode()

func waitForever() int {
	return <-make(chan int) // blocks
}

func ask(kind string) {
	ctx, cancel := context.WithTimeout(context.Background(), 100*time.Millisecond)
	defer cancel()
	n.SyncRPC(ctx, "n2", body{"type": kind}) // asks
} // ask ends

func sendLeft() {
	n.Send("n2", body{"type": "ignored", "from": "left"}) // sends left
}

func sendRight() {
	n.Send("n2", body{"type": "ignored", "from": "right"}) // sends right
}

// All three cases are always ready, so the runtime picks one at random.
func choose() string {
	var picks strings.Builder
	ready := make(chan bool)
	close(ready)
	for range 16 {
		select {
		case <-ready:
			picks.WriteByte('a')
		case <-ready:
			picks.WriteByte('b')
		case <-ready:
			picks.WriteByte('c')
		}
	}
	return picks.String()
}

func main() {
	n.Handle("ignored", func(maelstrom.Message) error { return nil })
	n.Handle("ping", func(msg maelstrom.Message) error {
		return n.Reply(msg, body{"type": "ping_ok"}) // replies
	})
	n.Handle("block", func(maelstrom.Message) error {
		fmt.Sprint( // calls blocker
			waitForever(), // names blocker
			"never",
		)
		return nil
	})
	n.Handle("panic", func(maelstrom.Message) error {
		var seen map[int]bool // declares
		seen[1] = true        // panics
		return nil
	})
	n.Handle("rpc", func(msg maelstrom.Message) error {
		n.SyncRPC(context.Background(), "n2", body{"type": "ping"}) // waits
		return n.Reply(msg, body{"type": "rpc_ok"})                 // resumes
	})
	n.Handle("answered", func(maelstrom.Message) error { go ask("ping"); return nil })
	n.Handle("timeout", func(maelstrom.Message) error { go ask("ignored"); return nil })
	n.Handle("both", func(maelstrom.Message) error {
		for range 2 {
			go sendLeft()
			go sendRight()
		}
		return nil
	})
	n.Handle("select", func(maelstrom.Message) error {
		for range 3 {
			go func() {
				for range 3 {
					n.Send("n2", body{"type": "ignored", "picks": choose()})
				}
			}()
		}
		return nil
	})
	log.Fatal(n.Run())
}
