// A flood with batching. New values wait in a buffer. The node flushes it when
// it holds maxBatch values, or when its oldest value has waited maxDelay.
//
// This assumes that no message is lost and no node crashes. A batch is sent
// only once, and a crash destroys the acknowledged values in the buffer.
package main

import (
	"encoding/json"
	"log"
	"maps"
	"slices"
	"sync"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

// batch carries values between neighbors. It gets no reply.
type batch struct {
	Type     string `json:"type"`
	Messages []int  `json:"messages"`
}

// entry is a buffered value, with the client or neighbor that it came from.
type entry struct {
	value int
	src   string
}

type server struct {
	node *maelstrom.Node

	mu        sync.Mutex // guards the fields below
	seen      map[int]bool
	neighbors []string // replaced, but never modified
	maxBatch  int
	maxDelay  time.Duration
	buffer    []entry
	timer     *time.Timer // nil while the buffer is empty
}

func main() {
	n := maelstrom.NewNode()
	s := &server{
		node:     n,
		seen:     map[int]bool{},
		maxBatch: 10,
		maxDelay: 50 * time.Millisecond,
	}
	n.Handle("configure", s.handleConfigure)
	n.Handle("topology", s.handleTopology)
	n.Handle("broadcast", s.handleBroadcast)
	n.Handle("batch", s.handleBatch)
	n.Handle("read", s.handleRead)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) handleBroadcast(msg maelstrom.Message) error {
	var req struct {
		Message int `json:"message"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.send(s.learn(req.Message, msg.Src))
	return s.node.Reply(msg, map[string]any{"type": "broadcast_ok"})
}

func (s *server) handleBatch(msg maelstrom.Message) error {
	var req batch
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	for _, value := range req.Messages {
		s.send(s.learn(value, msg.Src))
	}
	return nil
}

// learn stores and buffers a new value. If that fills the buffer, it returns
// the entries to send. They leave the buffer under the same lock, so another
// handler can't push it past maxBatch.
func (s *server) learn(value int, src string) []entry {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.seen[value] {
		return nil
	}
	s.seen[value] = true
	s.buffer = append(s.buffer, entry{value, src})
	if len(s.buffer) >= s.maxBatch {
		return s.drain()
	}
	// Never restart a running timer, or a steady trickle of values would keep
	// postponing the flush.
	if s.timer == nil {
		s.timer = time.AfterFunc(s.maxDelay, s.flush)
	}
	return nil
}

// flush runs when the timer fires. If the buffer filled up at that moment, Stop
// came too late, and this sends the next batch early, which does no harm.
func (s *server) flush() {
	s.mu.Lock()
	entries := s.drain()
	s.mu.Unlock()
	s.send(entries)
}

// drain empties the buffer and stops its timer. The caller holds s.mu.
func (s *server) drain() []entry {
	if s.timer != nil {
		s.timer.Stop()
	}
	entries := s.buffer
	s.buffer, s.timer = nil, nil
	return entries
}

// send sends each neighbor one batch, unless that batch would be empty.
func (s *server) send(entries []entry) {
	s.mu.Lock()
	neighbors := s.neighbors
	s.mu.Unlock()
	for _, neighbor := range neighbors {
		body := batch{Type: "batch"}
		for _, e := range entries {
			// As in 1.1, a value doesn't go back to its sender.
			if e.src != neighbor {
				body.Messages = append(body.Messages, e.value)
			}
		}
		if len(body.Messages) == 0 {
			continue
		}
		if err := s.node.Send(neighbor, body); err != nil {
			log.Printf("batch to %s: %v", neighbor, err)
		}
	}
}

func (s *server) handleConfigure(msg maelstrom.Message) error {
	var req struct {
		MaxBatch   int `json:"max_batch"`
		MaxDelayMs int `json:"max_delay_ms"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	// A running timer has the old delay, which may be too long for new values.
	entries := s.drain()
	s.maxBatch = req.MaxBatch
	s.maxDelay = time.Duration(req.MaxDelayMs) * time.Millisecond
	s.mu.Unlock()
	s.send(entries)
	return s.node.Reply(msg, map[string]any{"type": "configure_ok"})
}

func (s *server) handleTopology(msg maelstrom.Message) error {
	var req struct {
		Topology map[string][]string `json:"topology"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	s.neighbors = req.Topology[s.node.ID()]
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "topology_ok"})
}

func (s *server) handleRead(msg maelstrom.Message) error {
	s.mu.Lock()
	values := slices.AppendSeq([]int{}, maps.Keys(s.seen))
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "read_ok", "messages": values})
}
