// Two ways to find a fanout. A Monte Carlo simulation plays out many trials, in
// which every informed node sends, and counts those that inform all nodes. The
// one-sender bound is a formula, for one sender and one given peer.
//
// This assumes that requests are valid: there are at least two nodes, and the
// fanout doesn't exceed the number of peers. Handlers share no state, so they
// need no lock.
package main

import (
	"encoding/json"
	"log"
	"math"
	"math/rand/v2"
	"slices"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

const (
	searchTrials = 1000
	targetRate   = 0.99
)

// experiment describes a simulated cluster, whose nodes are numbered from 0.
type experiment struct {
	Nodes  int `json:"nodes"`
	Fanout int `json:"fanout"`
	Rounds int `json:"rounds"`
}

type server struct {
	node *maelstrom.Node
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n}
	n.Handle("simulate_gossip", s.handleSimulateGossip)
	n.Handle("find_fanout", s.handleFindFanout)
	n.Handle("calc_fanout", s.handleCalcFanout)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) handleSimulateGossip(msg maelstrom.Message) error {
	var req struct {
		experiment
		Trials int `json:"trials"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	rate, meanRounds := req.simulate(req.Trials)
	return s.node.Reply(msg, map[string]any{
		"type":              "simulate_gossip_ok",
		"delivery_rate":     rate,
		"avg_rounds_to_all": meanRounds,
	})
}

func (s *server) handleFindFanout(msg maelstrom.Message) error {
	var req struct {
		Nodes  int `json:"nodes"`
		Rounds int `json:"rounds"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	e := experiment{Nodes: req.Nodes, Fanout: 1, Rounds: req.Rounds}
	// Sending to every peer always succeeds, so the search stops there.
	for ; e.Fanout < e.Nodes-1; e.Fanout++ {
		if rate, _ := e.simulate(searchTrials); rate >= targetRate {
			break
		}
	}
	return s.node.Reply(msg, map[string]any{
		"type":       "find_fanout_ok",
		"min_fanout": e.Fanout,
	})
}

func (s *server) handleCalcFanout(msg maelstrom.Message) error {
	var req struct {
		Nodes      int     `json:"nodes"`
		Rounds     int     `json:"rounds"`
		TargetProb float64 `json:"target_prob"`
		Model      string  `json:"model"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	if req.Model == "epidemic" {
		return maelstrom.NewRPCError(maelstrom.NotSupported,
			"This node calculates only the one-sender bound.")
	}
	oneSenderBound := func(k int) float64 {
		return math.Pow(1-float64(k)/float64(req.Nodes-1), float64(req.Rounds))
	}
	fanout := 1
	for oneSenderBound(fanout) > 1-req.TargetProb {
		fanout++
	}
	return s.node.Reply(msg, map[string]any{
		"type":       "calc_fanout_ok",
		"min_fanout": fanout,
		"miss_prob":  oneSenderBound(fanout),
	})
}

// simulate returns the fraction of trials that inform every node, and the mean
// number of rounds that those took. If there were none, the mean is nil,
// because JSON has no NaN.
func (e experiment) simulate(trials int) (rate float64, meanRounds *float64) {
	successes, totalRounds := 0, 0
	for range trials {
		if lastRound, ok := e.runTrial(); ok {
			successes++
			totalRounds += lastRound
		}
	}
	if successes == 0 {
		return 0, nil
	}
	mean := float64(totalRounds) / float64(successes)
	return float64(successes) / float64(trials), &mean
}

// runTrial returns the round in which the last node was informed, if it was.
func (e experiment) runTrial() (lastRound int, ok bool) {
	informed := []int{0}
	isInformed := make([]bool, e.Nodes)
	isInformed[0] = true
	for round := 1; round <= e.Rounds; round++ {
		// range evaluates the slice once, so a node that is informed in this round
		// starts sending in the next.
		for _, sender := range informed {
			for _, peer := range e.pickPeers(sender) {
				if !isInformed[peer] {
					isInformed[peer] = true
					informed = append(informed, peer)
				}
			}
		}
		if len(informed) == e.Nodes {
			return round, true
		}
	}
	return 0, false
}

// pickPeers draws until it has e.Fanout different nodes, other than the sender.
func (e experiment) pickPeers(sender int) []int {
	picked := make([]int, 0, e.Fanout)
	for len(picked) < e.Fanout {
		peer := rand.IntN(e.Nodes)
		if peer != sender && !slices.Contains(picked, peer) {
			picked = append(picked, peer)
		}
	}
	return picked
}
