// A 4.1 node that gossips its latest elements to three random peers every 200 ms. It's correct if `window` has no limit.
package main

import (
	"encoding/json"
	"log"
	"math"
	"math/rand"
	"sync"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

const window = math.MaxInt

type request struct {
	maelstrom.MessageBody
	Element  *int
	Elements []int
}

func main() {
	n := maelstrom.NewNode()
	var mu sync.Mutex
	seen, elements := map[int]bool{}, []int{}
	for _, kind := range []string{"add", "merge", "read"} {
		n.Handle(kind, func(m maelstrom.Message) error {
			var r request
			if err := json.Unmarshal(m.Body, &r); err != nil {
				return err
			}
			mu.Lock()
			defer mu.Unlock()
			if r.Type == "read" {
				return n.Reply(m, map[string]any{"type": "read_ok", "elements": elements})
			}
			if r.Element != nil {
				r.Elements = []int{*r.Element}
			}
			for _, element := range r.Elements {
				if !seen[element] {
					seen[element] = true
					elements = append(elements, element)
				}
			}
			if r.MsgID == 0 {
				return nil
			}
			return n.Reply(m, map[string]any{"type": r.Type + "_ok"})
		})
	}
	go func() {
		for range time.Tick(200 * time.Millisecond) {
			mu.Lock()
			latest := elements[max(0, len(elements)-window):]
			mu.Unlock()
			ids := n.NodeIDs()
			for _, i := range rand.Perm(len(ids))[:min(3, len(ids))] {
				if ids[i] != n.ID() {
					n.Send(ids[i], map[string]any{"type": "merge", "elements": latest})
				}
			}
		}
	}()
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}
