// Echoes requests and counts them. As in Maelstrom's library, each message gets its own goroutine.
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"sync"
	"time"
)

type message struct {
	Src  string         `json:"src"`
	Dest string         `json:"dest"`
	Body map[string]any `json:"body"`
}

var mu sync.Mutex
var handled, reported int

func handle(m message) {
	mu.Lock()
	handled++
	mu.Unlock()
	reply := map[string]any{"type": fmt.Sprint(m.Body["type"], "_ok"), "in_reply_to": m.Body["msg_id"]}
	if echo, ok := m.Body["echo"]; ok {
		reply["echo"] = echo
	}
	line, _ := json.Marshal(message{m.Dest, m.Src, reply})
	fmt.Println(string(line))
}

func report() {
	mu.Lock() // The racy version lacks the marked lines.
	reported = handled
	mu.Unlock() // Marked.
}

func main() {
	go func() {
		for range time.Tick(300 * time.Millisecond) {
			report()
		}
	}()
	for input := json.NewDecoder(os.Stdin); ; {
		var m message
		if input.Decode(&m) != nil {
			return
		}
		go handle(m)
	}
}
