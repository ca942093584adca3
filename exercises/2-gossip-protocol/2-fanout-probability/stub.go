// Task 2.2: Calculate Minimum Fanout for Reliable Delivery
//
// Read the task with: npx workbench show 2.2
// Where it says that the stub supplies a handler, this stub has a TODO.
// The Go API is documented in ../../.workbench/types/go-api.md.
package main

import (
	"encoding/json"
	"log"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

func main() {
	n := maelstrom.NewNode()

	// Each message is handled in its own goroutine, so guard any state that you
	// declare here with a sync.Mutex.

	n.Handle("simulate_gossip", func(msg maelstrom.Message) error {
		var req struct {
			Nodes  int `json:"nodes"`
			Fanout int `json:"fanout"`
			Rounds int `json:"rounds"`
			Trials int `json:"trials"`
		}
		if err := json.Unmarshal(msg.Body, &req); err != nil {
			return err
		}

		// TODO: replace the error below with this reply:
		//	return n.Reply(msg, map[string]any{
		//		"type":              "simulate_gossip_ok",
		//		"delivery_rate":     0.0,
		//		"avg_rounds_to_all": nil,
		//	})
		return maelstrom.NewRPCError(maelstrom.NotSupported,
			"Not written yet: handle simulate_gossip.")
	})

	n.Handle("find_fanout", func(msg maelstrom.Message) error {
		var req struct {
			Nodes  int `json:"nodes"`
			Rounds int `json:"rounds"`
		}
		if err := json.Unmarshal(msg.Body, &req); err != nil {
			return err
		}

		// TODO: replace the error below with this reply:
		//	return n.Reply(msg, map[string]any{
		//		"type":       "find_fanout_ok",
		//		"min_fanout": 0,
		//	})
		return maelstrom.NewRPCError(maelstrom.NotSupported,
			"Not written yet: handle find_fanout.")
	})

	n.Handle("calc_fanout", func(msg maelstrom.Message) error {
		var req struct {
			Nodes      int     `json:"nodes"`
			TargetProb float64 `json:"target_prob"`
			Rounds     int     `json:"rounds"`
			Model      string  `json:"model"` // optional
		}
		if err := json.Unmarshal(msg.Body, &req); err != nil {
			return err
		}

		// TODO: replace the error below with this reply:
		//	return n.Reply(msg, map[string]any{
		//		"type":       "calc_fanout_ok",
		//		"min_fanout": 0,
		//		"miss_prob":  0.0,
		//	})
		return maelstrom.NewRPCError(maelstrom.NotSupported,
			"Not written yet: handle calc_fanout.")
	})

	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}
