// A node whose replies must be the same with and without the patches to Go's standard library.
package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"log"
	"math/rand"
	"os"
	"runtime/debug"
	"strings"
	"sync"
	"testing/iotest"
	"time"
)

type id int

func (id) MarshalJSON() ([]byte, error) { return []byte(`"id"`), nil }

type hidden struct{ Other []any }

type record struct {
	hidden
	A    []int
	B    json.RawMessage
	C    []int `json:",string"`
	Last string
}

var documents = []string{
	`[1,20,300,0,4]`, `[1,-2,3,-0,0,5]`, `[1,2.5,3e2,0.0,4]`, `[1, 2 ,3]`, `[]`, `[7]`, `[1,null,2,"3",[4,5],6]`,
	`[999999999999999,9007199254740993,12345678901234567890,1]`, `[1,300,2]`, `[1,2,]`, `[1,02,3]`, `[1,2,"x",4]`, `{"other":[1,2,3]}`,
	`{"a":[1,2,3],"b":{"x":[true,false,null,{}]},"other":[[1],{"y":"]"}],"c":[4,5],"last":"z"}`,
	`{"b":["<&>","\"\u00e9","é` + "\u2028" + `"],"a":[1,2],"a":[3],"last":"z"}`, `"a"`, `-1.50`, `true`,
	strings.Repeat("[", 40) + "1,2" + strings.Repeat("]", 40),
}

// Describes everything that encoding/json makes of a document.
func describe(document []byte) (lines []string) {
	add := func(values ...any) { lines = append(lines, fmt.Sprintf("%#v", values)) }
	reused := []int{9, 9, 9, 9}
	short := reused[:1]
	var untyped any
	var ints []int
	for _, target := range []any{&untyped, &ints, &short, new([]int64), new([]float64), new([]uint8), new([2]int), new([]id), new(record)} {
		err := json.Unmarshal(document, target)
		encoded, _ := json.Marshal(target)
		add(fmt.Sprint(err), string(encoded))
		if mismatch, ok := err.(*json.UnmarshalTypeError); ok {
			add(mismatch.Offset, mismatch.Field)
		}
	}
	add(untyped, ints, cap(ints), reused)
	decoder := json.NewDecoder(bytes.NewReader(document))
	decoder.UseNumber()
	add(fmt.Sprint(decoder.Decode(&untyped)), untyped)
	var streamed []int
	stream := json.NewDecoder(iotest.OneByteReader(bytes.NewReader(document)))
	add(fmt.Sprint(stream.Decode(&streamed)), streamed, stream.InputOffset())
	raw, err := json.Marshal(json.RawMessage(document))
	add(json.Valid(document), string(raw), fmt.Sprint(err))
	return
}

// The documents in full, and a digest of each one's mutations, most of which are invalid.
func checkJSON() (lines []string) {
	random := rand.New(rand.NewSource(1))
	const alphabet = "0019,,:[]{}\"\\.-e tn<\x01\xff"
	for _, document := range documents {
		digest := fnv.New64()
		for round := 0; round < 20; round++ {
			at := random.Intn(len(document))
			inserted := string([]byte{alphabet[random.Intn(len(alphabet))]})[:min(1, random.Intn(4))]
			fmt.Fprint(digest, describe([]byte(document[:at]+inserted+document[at+random.Intn(2):])))
			fmt.Fprint(digest, json.Valid([]byte(document[:at])))
		}
		lines = append(append(lines, describe([]byte(document))...), fmt.Sprint(digest.Sum64()))
	}
	return
}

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

func countCalls(left int) int {
	if left == 0 {
		return 0
	}
	return countCalls(left-1) + 1
}

// Each frame is larger than the part of a stack that the patches let V8 hold.
func countLargeCalls(left int) int {
	var frame [50_000]byte
	frame[left] = 1
	if left == 0 {
		return 0
	}
	return countLargeCalls(left-1) + int(frame[left])
}

// The second descent finds a stack that has already grown. The flag shows whether another goroutine ran meanwhile.
func recurse() []any {
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	hasYielded := false
	countCalls(200_000)
	go func() { hasYielded = true }()
	return []any{countCalls(200_000), hasYielded}
}

type link struct {
	next    *link
	padding [20]int
}

// Allocates enough to start collections, in which the goroutine scans its own stack.
func buildList(length int) *link {
	if length == 0 {
		return nil
	}
	head := new(link)
	head.next = buildList(length - 1)
	return head
}

func measureList(head *link) (length int) {
	for ; head != nil; head = head.next {
		length++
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
		case "json":
			body["result"] = checkJSON()
		case "interleave":
			body["result"] = interleave()
		case "spin":
			body["result"] = spin()
		case "recurse":
			body["result"] = recurse()
		case "allocate":
			body["result"] = measureList(buildList(100_000))
		case "large frames":
			body["result"] = countLargeCalls(500)
		case "recurse forever":
			// The crash lists all of these after its reason.
			for i := 0; i < 300; i++ {
				go func() { select {} }()
			}
			countCalls(-1)
		case "deadlock":
			log.Print("blocking")
			<-make(chan int)
		}
		json.NewEncoder(os.Stdout).Encode(map[string]any{"src": request.Dest, "dest": request.Src, "body": body})
	}
}
