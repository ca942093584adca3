// Task 2.2: Calculate Minimum Fanout for Reliable Delivery
//
// Read the task with: npx workbench show 2.2
// The Go API is documented in ../../.workbench/types/go-api.md.
package main

import (
	"encoding/json"
	"fmt"
	"log"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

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

// Reply with the fraction of trials that reach every node, and the mean number
// of rounds that those trials took:
//
//	map[string]any{
//		"type":              "simulate_gossip_ok",
//		"delivery_rate":     0.77,
//		"avg_rounds_to_all": 3.46,
//	}
func (s *server) handleSimulateGossip(msg maelstrom.Message) error {
	var req struct {
		Nodes  int `json:"nodes"`
		Fanout int `json:"fanout"`
		Rounds int `json:"rounds"`
		Trials int `json:"trials"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	return maelstrom.NewRPCError(maelstrom.NotSupported, fmt.Sprintf(
		"Not written yet: run %d trials with %d nodes, fanout %d and %d rounds.",
		req.Trials, req.Nodes, req.Fanout, req.Rounds))
}

// Reply with the smallest fanout that reaches every node in at least 99% of
// trials:
//
//	map[string]any{"type": "find_fanout_ok", "min_fanout": 3}
func (s *server) handleFindFanout(msg maelstrom.Message) error {
	var req struct {
		Nodes  int `json:"nodes"`
		Rounds int `json:"rounds"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	return maelstrom.NewRPCError(maelstrom.NotSupported, fmt.Sprintf(
		"Not written yet: find the fanout that reaches %d nodes in %d rounds.",
		req.Nodes, req.Rounds))
}

// Reply with the smallest fanout for which the one-sender bound meets the
// target, and its miss probability:
//
//	map[string]any{
//		"type":       "calc_fanout_ok",
//		"min_fanout": 3,
//		"miss_prob":  0.0625,
//	}
func (s *server) handleCalcFanout(msg maelstrom.Message) error {
	var req struct {
		Nodes      int     `json:"nodes"`
		Rounds     int     `json:"rounds"`
		TargetProb float64 `json:"target_prob"`
		Model      string  `json:"model"` // only for the star
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	return maelstrom.NewRPCError(maelstrom.NotSupported, fmt.Sprintf(
		"Not written yet: find the fanout for %d nodes, %d rounds "+
			"and a target of %v.",
		req.Nodes, req.Rounds, req.TargetProb))
}
