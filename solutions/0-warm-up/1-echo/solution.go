// The reply depends only on the request, so the node is stateless. Concurrent
// requests can't interfere, and the handler needs no lock.
package main

import (
	"encoding/json"
	"log"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

type server struct {
	node *maelstrom.Node
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n}
	n.Handle("echo", s.handleEcho)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) handleEcho(msg maelstrom.Message) error {
	var req struct {
		Echo json.RawMessage `json:"echo"` // any JSON value, left undecoded
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	return s.node.Reply(msg, map[string]any{"type": "echo_ok", "echo": req.Echo})
}
