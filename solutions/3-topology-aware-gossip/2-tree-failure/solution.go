// Tree broadcast with end-to-end acks. An ack from a neighbor wouldn't show
// that the neighbor forwarded the value, so every node acks to the value's
// origin. After a timeout, the origin's fallback sends the value directly to
// the nodes that haven't acked. The price is n − 1 acks per value, all at the
// origin, which in a large cluster is ack implosion.
//
// This assumes that the origin stays up and the network loses nothing, because
// the fallback is sent only once. A restarted node doesn't get its old values
// back, either. Task 3.3 repairs all three.
package main

import (
	"cmp"
	"encoding/json"
	"log"
	"maps"
	"slices"
	"sync"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

// ackTimeout is far longer than a value and its ack take, so that the fallback
// runs only after a failure.
const ackTimeout = 500 * time.Millisecond

// broadcast comes from clients and neighbors. Only a client's has a msg_id, and
// only a neighbor's has an origin.
type broadcast struct {
	maelstrom.MessageBody
	Message int    `json:"message"`
	Origin  string `json:"origin"`
}

// valueMessage is a "broadcast_ack" or a "direct".
type valueMessage struct {
	Type    string `json:"type"`
	Message int    `json:"message"`
}

type server struct {
	node *maelstrom.Node

	mu            sync.Mutex // guards the fields below
	seen          map[int]bool
	treeNeighbors []string // set by init, and never modified
	// For each value that started here, the nodes that haven't acked it.
	unacked map[int][]string
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, seen: map[int]bool{}, unacked: map[int][]string{}}
	n.Handle("init", s.handleInit)
	n.Handle("topology", s.handleTopology)
	n.Handle("broadcast", s.handleBroadcast)
	n.Handle("broadcast_ack", s.handleBroadcastAck)
	n.Handle("direct", s.handleDirect)
	n.Handle("tree_info", s.handleTreeInfo)
	n.Handle("read", s.handleRead)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) handleInit(msg maelstrom.Message) error {
	s.mu.Lock()
	s.treeNeighbors = findTreeNeighbors(s.node.NodeIDs(), s.node.ID())
	s.mu.Unlock()
	return nil
}

// findTreeNeighbors returns a node's parent and up to three children, in the
// balanced tree of 3.1.
func findTreeNeighbors(ids []string, id string) []string {
	i := slices.Index(ids, id)
	var neighbors []string
	if i > 0 {
		neighbors = append(neighbors, ids[(i-1)/3])
	}
	children := ids[min(3*i+1, len(ids)):min(3*i+4, len(ids))]
	return append(neighbors, children...)
}

// Any node can reach any other, so the overlay ignores the topology.
func (s *server) handleTopology(msg maelstrom.Message) error {
	return s.node.Reply(msg, map[string]any{"type": "topology_ok"})
}

func (s *server) handleBroadcast(msg maelstrom.Message) error {
	var req broadcast
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	value, origin := req.Message, cmp.Or(req.Origin, s.node.ID())
	if origin != s.node.ID() {
		s.send(origin, valueMessage{Type: "broadcast_ack", Message: value})
	}
	if s.store(value) {
		// Start waiting first, because an ack can arrive as soon as a copy leaves.
		if origin == s.node.ID() {
			s.awaitAcks(value)
		}
		s.forward(value, origin, msg.Src)
	}
	// A reply to a Send would make the neighbor exit.
	if req.MsgID == 0 {
		return nil
	}
	return s.node.Reply(msg, map[string]any{"type": "broadcast_ok"})
}

// store adds a value to the set, and reports whether it's new.
func (s *server) store(value int) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	isNew := !s.seen[value]
	s.seen[value] = true
	return isNew
}

func (s *server) forward(value int, origin, src string) {
	s.mu.Lock()
	neighbors := s.treeNeighbors
	s.mu.Unlock()
	body := broadcast{Type: "broadcast", Message: value, Origin: origin}
	for _, neighbor := range neighbors {
		if neighbor != src {
			s.send(neighbor, body)
		}
	}
}

// awaitAcks schedules the fallback for a value that started here.
func (s *server) awaitAcks(value int) {
	s.mu.Lock()
	s.unacked[value] = remove(slices.Clone(s.node.NodeIDs()), s.node.ID())
	s.mu.Unlock()

	time.AfterFunc(ackTimeout, func() {
		s.mu.Lock()
		missing := s.unacked[value]
		delete(s.unacked, value)
		s.mu.Unlock()
		for _, peer := range missing {
			s.send(peer, valueMessage{Type: "direct", Message: value})
		}
	})
}

func (s *server) handleBroadcastAck(msg maelstrom.Message) error {
	var req valueMessage
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	// An ack that comes after the timeout finds nothing to update.
	if missing, ok := s.unacked[req.Message]; ok {
		s.unacked[req.Message] = remove(missing, msg.Src)
	}
	return nil
}

// remove deletes id from ids, in place.
func remove(ids []string, id string) []string {
	return slices.DeleteFunc(ids, func(other string) bool { return other == id })
}

// No forwarding: every node that missed the value gets its own copy.
func (s *server) handleDirect(msg maelstrom.Message) error {
	var req valueMessage
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.store(req.Message)
	return nil
}

func (s *server) handleTreeInfo(msg maelstrom.Message) error {
	s.mu.Lock()
	neighbors := append([]string{}, s.treeNeighbors...)
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{
		"type":      "tree_info_ok",
		"neighbors": neighbors,
	})
}

func (s *server) handleRead(msg maelstrom.Message) error {
	s.mu.Lock()
	values := slices.AppendSeq([]int{}, maps.Keys(s.seen))
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "read_ok", "messages": values})
}

func (s *server) send(dest string, body any) {
	if err := s.node.Send(dest, body); err != nil {
		log.Printf("send to %s: %v", dest, err)
	}
}
