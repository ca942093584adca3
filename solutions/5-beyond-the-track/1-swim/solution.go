// SWIM membership. Each node probes one random member per second, so its load
// doesn't grow with the cluster. If the ping times out, three other members
// try, which rules out a single bad link. If they fail too, the member becomes
// a suspect and has 10 s to refute the suspicion by incrementing its
// incarnation number. Membership updates piggyback on pings and acks.
//
// This assumes that init lists every node that will ever be a member. The
// library keeps the callback of each ping that gets no reply, so a long-lived
// node would match acks to pings itself.
package main

import (
	"encoding/json"
	"log"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

const (
	probeInterval    = time.Second
	pingTimeout      = 300 * time.Millisecond
	indirectTimeout  = 700 * time.Millisecond
	suspicionTimeout = 10 * time.Second
	helperCount      = 3
	recentCount      = 4 // how many recent updates a message carries
)

type state string

const (
	alive   state = "alive"
	suspect state = "suspect"
	dropped state = "dropped"
)

var precedence = map[state]int{alive: 0, suspect: 1, dropped: 2}

type entry struct {
	Node        string `json:"node"`
	State       state  `json:"state"`
	Incarnation int    `json:"incarnation"`
}

func (e entry) isNewer(current entry) bool {
	if e.Incarnation != current.Incarnation {
		return e.Incarnation > current.Incarnation
	}
	return precedence[e.State] > precedence[current.State]
}

// message is a ping, an indirect_ping or an ack.
type message struct {
	maelstrom.MessageBody
	Target  string  `json:"target,omitempty"` // only in an indirect_ping
	Updates []entry `json:"updates"`
}

type server struct {
	node *maelstrom.Node

	mu sync.Mutex // guards the fields below
	// Dropped nodes stay in the table as tombstones, so that a stale update
	// can't resurrect them.
	table  map[string]entry
	recent []string // the nodes whose entries changed last, newest first
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, table: map[string]entry{}}
	n.Handle("init", s.handleInit)
	n.Handle("ping", s.handlePing)
	n.Handle("indirect_ping", s.handleIndirectPing)
	n.Handle("members", s.handleMembers)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) handleInit(msg maelstrom.Message) error {
	s.mu.Lock()
	for _, id := range s.node.NodeIDs() {
		s.table[id] = entry{Node: id, State: alive}
	}
	s.mu.Unlock()

	go func() {
		for range time.Tick(probeInterval) {
			go s.probe()
		}
	}()
	return nil
}

func (s *server) handlePing(msg maelstrom.Message) error {
	var req message
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.apply(req.Updates...)
	return s.ack(msg)
}

func (s *server) handleIndirectPing(msg maelstrom.Message) error {
	var req message
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.apply(req.Updates...)
	if !s.call(message{Type: "ping"}, indirectTimeout, req.Target) {
		return nil // The sender times out.
	}
	return s.ack(msg)
}

func (s *server) handleMembers(msg maelstrom.Message) error {
	return s.node.Reply(msg, map[string]any{
		"type":    "members_ok",
		"members": s.members(),
	})
}

func (s *server) ack(msg maelstrom.Message) error {
	return s.node.Reply(msg, message{Type: "ack", Updates: s.updatesFor(msg.Src)})
}

// probe checks one random member, and suspects it if no route gets an ack.
func (s *server) probe() {
	picked := s.pickMembers(1, "")
	if len(picked) == 0 {
		return
	}
	target := picked[0]
	if s.call(message{Type: "ping"}, pingTimeout, target.Node) {
		return
	}

	var helpers []string
	for _, helper := range s.pickMembers(helperCount, target.Node) {
		helpers = append(helpers, helper.Node)
	}
	req := message{Type: "indirect_ping", Target: target.Node}
	if len(helpers) > 0 && s.call(req, indirectTimeout, helpers...) {
		return
	}
	target.State = suspect
	s.apply(target)
}

// call sends req to all the peers at once, and reports whether any acks in time.
func (s *server) call(req message, timeout time.Duration, peers ...string) bool {
	// There's room for every ack, so that a late one doesn't block its goroutine.
	acks := make(chan struct{}, len(peers))
	onReply := func(msg maelstrom.Message) error {
		if err := msg.RPCError(); err != nil {
			return err
		}
		var ack message
		if err := json.Unmarshal(msg.Body, &ack); err != nil {
			return err
		}
		s.apply(ack.Updates...)
		acks <- struct{}{}
		return nil
	}
	for _, peer := range peers {
		req.Updates = s.updatesFor(peer)
		if err := s.node.RPC(peer, req, onReply); err != nil {
			log.Printf("%s to %s: %v", req.Type, peer, err)
		}
	}
	select {
	case <-acks:
		return true
	case <-time.After(timeout):
		return false
	}
}

// apply merges a peer's news, or this node's own observation, into the table.
func (s *server) apply(updates ...entry) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, e := range updates {
		if !e.isNewer(s.table[e.Node]) {
			continue
		}
		if e.Node == s.node.ID() { // Refute it.
			e = entry{Node: e.Node, State: alive, Incarnation: e.Incarnation + 1}
		}
		s.table[e.Node] = e
		others := slices.DeleteFunc(s.recent, func(id string) bool {
			return id == e.Node
		})
		s.recent = slices.Insert(others[:min(len(others), recentCount-1)], 0, e.Node)

		// No need to cancel this timer: a refutation has a higher incarnation,
		// which makes the drop a no-op.
		if e.State == suspect {
			drop := entry{Node: e.Node, State: dropped, Incarnation: e.Incarnation}
			time.AfterFunc(suspicionTimeout, func() { s.apply(drop) })
		}
	}
}

// updatesFor includes the peer's own entry, so that it can refute a suspicion.
func (s *server) updatesFor(peer string) []entry {
	s.mu.Lock()
	defer s.mu.Unlock()
	updates := []entry{}
	for _, id := range append([]string{s.node.ID(), peer}, s.recent...) {
		// Every table starts with "alive at 0", so that isn't news.
		if e := s.table[id]; e.isNewer(entry{State: alive}) {
			updates = append(updates, e)
		}
	}
	return updates
}

// members returns the entries of the nodes that haven't been dropped.
func (s *server) members() []entry {
	s.mu.Lock()
	defer s.mu.Unlock()
	members := make([]entry, 0, len(s.table))
	for _, id := range s.node.NodeIDs() {
		if e := s.table[id]; e.State != dropped {
			members = append(members, e)
		}
	}
	return members
}

// pickMembers picks up to count members at random, but not this node or except.
func (s *server) pickMembers(count int, except string) []entry {
	pool := slices.DeleteFunc(s.members(), func(e entry) bool {
		return e.Node == s.node.ID() || e.Node == except
	})
	rand.Shuffle(len(pool), func(i, j int) { pool[i], pool[j] = pool[j], pool[i] })
	return pool[:min(count, len(pool))]
}
