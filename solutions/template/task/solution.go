// Explain the design here, and say what it assumes. In this example, each node
// replies with the ID that it got in init.
package main

import (
	"log"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

type server struct {
	node *maelstrom.Node
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n}
	n.Handle("hello", s.handleHello)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) handleHello(msg maelstrom.Message) error {
	reply := map[string]any{"type": "hello_ok", "node": s.node.ID()}
	return s.node.Reply(msg, reply)
}
