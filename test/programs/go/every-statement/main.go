// Has every kind of statement. A request's `n` selects the paths that it takes, and nothing blocks or panics.
// A line that ends in "later" comes after a call in the same statement, so only a finished statement proves that it ran.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"

	"statements/kit"
)

type message struct {
	Src, Dest string
	Body      struct {
		Type string
		ID   int `json:"msg_id"`
		N    int
	}
}

var steps []any

var triple = func(n int) int { return 3 * n }

func note(values ...any) {
	steps = append(steps, values...)
}

func nothing() {}

func jumps(n int) {
	i := 0
again:
	i++
	if i < n {
		goto again
	}
	if n == 2 {
		goto end
	}
outer:
	for row := range 3 {
		for column := 0; column < 3; column++ {
			if column == n {
				continue outer
			}
			if row > n {
				break outer
			}
			note(row, column)
		}
	}
	for {
		if i--; i < 0 {
			break
		}
		continue
	}
end:
}

func branches(n int) string {
	if n == 0 {
		note("zero")
	} else if half := n / 2; half == 0 {
		note("one")
	} else if n == 2 {
	} else {
		note("many")
	}
	switch n {
	case 0:
		note("falls")
		fallthrough
	case 1:
		note("lands")
	case 2:
	default:
		note("other")
	}
choice:
	switch {
	case n > 2:
		if n == 3 {
			break choice
		}
		note("large")
	}
	if n > 1 {
		return "big"
	} else if n > 0 {
		return "small"
	} else {
		return "none"
	}
}

func types(n int) {
	type pair struct{ a, b int }
	const last = 3
	var values = []any{1, "é", pair{}, nil}
	switch value := values[min(n, last)].(type) {
	case int:
		note(value + 1)
	case string, pair:
		note(fmt.Sprint(value))
	case nil:
	}
	{
		pointer := new(n + 1)
		*pointer <<= 1
		note(*pointer)
	}
}

func channels(n int) (result int) {
	defer nothing()
	defer func() {
		result++
	}()
	queue, done := make(chan int, 1), make(chan bool)
	if n%2 == 1 {
		queue <- n
	}
	select {
	case result = <-queue:
		note("received")
	default:
	}
	select {
	case queue <- n:
	case <-done:
		note("never")
	}
	go func() {
		close(done)
	}()
	<-done
	close(queue)
	for value := range queue {
		result += value
	}
	return
}

// "世界 🌍" has more bytes than UTF-16 units, and more units than characters.
func oneLiners(n int) {
	größe := len("世界 🌍"); if n == 1 { note("🌍", größe) }; note("é")
	first, second := func() { note("😀") }, func() { note("ü") }
	if n > 1 { first() } else if n > 0 { second() }
	unused := func() { note("unused") }
	_ = unused
	for range n { note(triple(n)) }
	for range n {}
}

func longStatements(n int) {
	note(
		n,
		// A comment never runs.
		`a raw string
of two lines`,
		triple(n),
		"after a call", // later
	)
	if n > 0 &&
		n < 3 { // later
		note([]int{
			1,
			2,
		})
	}
	for value := range kit.Count(n) {
		if value == 2 {
			return
		}
		note(value)
	}
	note(kit.Box[int]{Value: n}.Map(func(value int) string {
		return fmt.Sprint(value)
	}).Value) // later
}

func main() {
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		var m message
		json.Unmarshal(input.Bytes(), &m)
		if n := m.Body.N; m.Body.Type == "run" {
			jumps(n)
			note(branches(n), channels(n))
			types(n)
			oneLiners(n)
			longStatements(n)
		}
		body := map[string]any{"type": m.Body.Type + "_ok", "in_reply_to": m.Body.ID, "steps": steps}
		json.NewEncoder(os.Stdout).Encode(map[string]any{"src": m.Dest, "dest": m.Src, "body": body})
	}
}
