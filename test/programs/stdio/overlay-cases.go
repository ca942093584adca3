// A node whose replies must be the same with and without the patches to Go's standard library.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"sync"
	"time"
)

// Returns the order in which goroutines get past their writes.
func interleave() (steps []string) {
	var group sync.WaitGroup
	for _, name := range []string{"a", "b", "c"} {
		group.Add(1)
		go func() {
			defer group.Done()
			steps = append(steps, name+" checks")
			log.Print(name)
			steps = append(steps, name+" acts")
			fmt.Println()
			steps = append(steps, name+" ends")
		}()
	}
	group.Wait()
	return
}

// Each loop ends only if its writes let something else run.
func spin() (counts []int) {
	for _, start := range []func(func()){
		func(stop func()) { go stop() },
		func(stop func()) { time.AfterFunc(0, stop) },
		func(stop func()) { go func() { os.Stdout.Sync(); stop() }() },
		func(stop func()) { go func() { fmt.Println(); stop() }() },
	} {
		isStopped, count := false, 0
		start(func() { isStopped = true })
		for ; !isStopped && count < 100; count++ {
			log.Print("waiting")
		}
		counts = append(counts, count)
	}
	return
}

func main() {
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		var request struct {
			Src, Dest string
			Body      map[string]any
		}
		json.Unmarshal(input.Bytes(), &request)
		body := map[string]any{"type": fmt.Sprint(request.Body["type"], "_ok"), "in_reply_to": request.Body["msg_id"]}
		switch request.Body["type"] {
		case "interleave":
			body["result"] = interleave()
		case "spin":
			body["result"] = spin()
		case "deadlock":
			log.Print("blocking")
			<-make(chan int)
		}
		json.NewEncoder(os.Stdout).Encode(map[string]any{"src": request.Dest, "dest": request.Src, "body": body})
	}
}
