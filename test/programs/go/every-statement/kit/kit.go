package kit // The second package of ../main.go.

import "iter"

var start int

func init() {
	start = 1
}

type Box[T any] struct{ Value T }

func (box Box[T]) Map[U any](convert func(T) U) Box[U] {
	return Box[U]{convert(box.Value)}
}

func Count(n int) iter.Seq[int] {
	return func(yield func(int) bool) {
		for i := range n {
			if !yield(start + i) {
				return
			}
		}
	}
}

func Unused() int {
	return start
}
