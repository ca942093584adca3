// A phi accrual failure detector, as in Cassandra. Heartbeats spread by gossip,
// and each node keeps a sliding window of inter-arrival times per peer. φ is
// −log₁₀ of the probability that a live peer's heartbeat would be this late, so
// one threshold adapts to both fast and slow networks.
//
// This assumes that a node's clock is later at each start than at the one
// before. Otherwise, its generation falls, and its peers ignore its heartbeats.
// Cassandra also saves the last generation on disk.
package main

import (
	"encoding/json"
	"log"
	"math"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

const (
	gossipInterval = time.Second
	minGaps        = 5
	maxGaps        = 20
	minDeviation   = 0.1 // seconds
)

// entry is a generation and a version. It's an array, as it is in a message.
type entry [2]int64

func (e entry) generation() int64 { return e[0] }
func (e entry) version() int64    { return e[1] }

type heartbeats struct {
	maelstrom.MessageBody
	Table map[string]entry `json:"table"`
}

// history is what this node knows about one generation of a peer.
type history struct {
	entry entry
	// A time from time.Now includes a monotonic reading, which Sub and Since
	// use. So a jump of the wall clock doesn't count as silence.
	arrivedAt time.Time
	gaps      []float64 // seconds, oldest first
}

type server struct {
	node *maelstrom.Node

	mu    sync.Mutex // guards peers
	peers map[string]*history
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, peers: map[string]*history{}}
	n.Handle("init", s.handleInit)
	n.Handle("heartbeats", s.handleHeartbeats)
	n.Handle("suspicion", s.handleSuspicion)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) handleInit(msg maelstrom.Message) error {
	// Only the wall clock survives a crash, so it identifies restarts.
	generation := time.Now().UnixMilli()
	go func() {
		var version int64
		for range time.Tick(gossipInterval) {
			version++
			s.gossip(entry{generation, version})
		}
	}()
	return nil
}

// gossip sends one random peer the newest entry for every node.
func (s *server) gossip(own entry) {
	table := map[string]entry{s.node.ID(): own}
	s.mu.Lock()
	for id, h := range s.peers {
		table[id] = h.entry
	}
	s.mu.Unlock()

	body := heartbeats{Type: "heartbeats", Table: table}
	for _, peer := range s.pickPeers(1) {
		if err := s.node.Send(peer, body); err != nil {
			log.Printf("heartbeats to %s: %v", peer, err)
		}
	}
}

func (s *server) handleHeartbeats(msg maelstrom.Message) error {
	var req heartbeats
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	delete(req.Table, s.node.ID())

	s.mu.Lock()
	defer s.mu.Unlock()
	now := time.Now()
	for id, e := range req.Table {
		switch h := s.peers[id]; {
		case h == nil || e.generation() > h.entry.generation():
			s.peers[id] = &history{entry: e, arrivedAt: now}
		case e.generation() == h.entry.generation() &&
			e.version() > h.entry.version():
			h.gaps = append(h.gaps, now.Sub(h.arrivedAt).Seconds())
			h.gaps = h.gaps[max(0, len(h.gaps)-maxGaps):]
			h.entry, h.arrivedAt = e, now
		}
	}
	return nil
}

func (s *server) handleSuspicion(msg maelstrom.Message) error {
	var req struct {
		Threshold float64 `json:"threshold"`
		Model     string  `json:"model"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	phi := map[string]float64{}
	suspects := []string{}
	s.mu.Lock()
	for id, h := range s.peers {
		phi[id] = h.phi(req.Model)
		if phi[id] > req.Threshold {
			suspects = append(suspects, id)
		}
	}
	s.mu.Unlock()

	slices.Sort(suspects)
	return s.node.Reply(msg, map[string]any{
		"type":     "suspicion_ok",
		"phi":      phi,
		"suspects": suspects,
	})
}

func (h *history) phi(model string) float64 {
	if len(h.gaps) < minGaps {
		return 0
	}
	silence := time.Since(h.arrivedAt).Seconds()
	if model == "normal" {
		return normalPhi(silence, h.gaps)
	}
	return silence / (mean(h.gaps) * math.Ln10)
}

// normalPhi is −log₁₀ of the normal distribution's tail, using the logistic
// approximation of Bowling et al. (2009).
func normalPhi(silence float64, gaps []float64) float64 {
	meanGap := mean(gaps)
	squares := make([]float64, len(gaps))
	for i, gap := range gaps {
		squares[i] = (gap - meanGap) * (gap - meanGap)
	}
	z := (silence - meanGap) / max(minDeviation, math.Sqrt(mean(squares)))
	// The cap keeps the result finite, because JSON has no infinity.
	exponent := min(700, z*(1.5976+0.070566*z*z))
	return math.Log10(1 + math.Exp(exponent))
}

func mean(numbers []float64) float64 {
	sum := 0.0
	for _, number := range numbers {
		sum += number
	}
	return sum / float64(len(numbers))
}

// pickPeers picks count different peers at random, or all of them if there are
// fewer.
func (s *server) pickPeers(count int) []string {
	var peers []string
	ids := s.node.NodeIDs()
	for _, i := range rand.Perm(len(ids)) {
		if ids[i] != s.node.ID() && len(peers) < count {
			peers = append(peers, ids[i])
		}
	}
	return peers
}
