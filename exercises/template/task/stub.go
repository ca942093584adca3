// Task NUMBER: TITLE
//
// Read the task with: npx workbench show NUMBER
// The Go API is documented in ../../.workbench/types/go-api.md.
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

// Reply with this node's ID, as in this example:
//
//	map[string]any{"type": "hello_ok", "node": "n1"}
func (s *server) handleHello(msg maelstrom.Message) error {
	return maelstrom.NewRPCError(maelstrom.NotSupported,
		"Not written yet: reply with a \"hello_ok\" that contains the node ID.")
}
