// Task 5.1: Implement SWIM Membership
//
// Read the task with: npx workbench show 5.1
// The Go API is documented in ../../.workbench/types/go-api.md.
package main

import (
	"log"
	"sync"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

type server struct {
	node *maelstrom.Node

	// Each message is handled in its own goroutine. mu guards the fields below.
	mu sync.Mutex
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n}
	n.Handle("init", s.handleInit)
	n.Handle("members", s.handleMembers)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

// The node has no ID until init arrives. The library sends the reply.
func (s *server) handleInit(msg maelstrom.Message) error {
	go func() {
		for range time.Tick(time.Second) {
			go s.probe()
		}
	}()
	return nil
}

func (s *server) probe() {
	// TODO: ping a peer. This node's ID is s.node.ID(), and s.node.NodeIDs()
	// lists all nodes. You can set a timer with time.AfterFunc(delay, step). The
	// following lines send a request, and give an error if no reply arrives
	// within 300 ms:
	//
	//	ctx, cancel := context.WithTimeout(context.Background(), 300*time.Millisecond)
	//	defer cancel()
	//	reply, err := s.node.SyncRPC(ctx, peer, body)
	//
	// Register a handler in main for each type of request that you send.
}

// Reply with one entry per member, and omit members that this node has dropped.
// A member's state is "alive" or "suspect". Every node in s.node.NodeIDs()
// starts as alive with incarnation 0, as in this example:
//
//	{
//	  "type": "members_ok",
//	  "members": [{"node": "n1", "state": "alive", "incarnation": 0}, …]
//	}
func (s *server) handleMembers(msg maelstrom.Message) error {
	return maelstrom.NewRPCError(maelstrom.NotSupported,
		"Not written yet: return the membership list.")
}
