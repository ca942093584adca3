// Task 0.1: Echo What You Are Sent
//
// Read the task with: npx workbench show 0.1
// The Go API is documented in ../../.workbench/types/go-api.md.
package main

import (
	"encoding/json"
	"log"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

// server holds the state of one node.
type server struct {
	node *maelstrom.Node
}

// main runs once on every node. It registers a handler for each message type,
// and then Run calls a handler for each message that arrives.
func main() {
	n := maelstrom.NewNode()
	s := &server{node: n}
	n.Handle("echo", s.handleEcho)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

// A client sends a value in the request's "echo" field. Send the reply instead
// of returning the error below:
//
//	return s.node.Reply(msg, map[string]any{"type": …, "echo": …})
func (s *server) handleEcho(msg maelstrom.Message) error {
	var req struct {
		Echo json.RawMessage `json:"echo"` // any JSON value, left undecoded
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	return maelstrom.NewRPCError(maelstrom.NotSupported,
		`Not written yet: reply with an "echo_ok" that contains the same value.`)
}
