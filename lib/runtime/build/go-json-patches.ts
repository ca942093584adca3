import type { GoPatch } from './go-patch.ts'

// Shortcuts in encoding/json for what gossip consists of: compact JSON, and arrays of integers. Each leaves any other input,
// and every error, to the original code. That makes an indirect call for each byte, which is slow in WebAssembly.

const scannerAdditions = `
// Plain JSON is valid, and has no whitespace, no exponent, and nothing that is or may need to be escaped.
func isPlain(data []byte) bool { return skipPlain(data, 0, 0) == len(data) }

var isPlainText = func() (table [256]bool) {
	for c := ' '; c <= '~'; c++ {
		table[c] = c != '"' && c != '\\\\' && c != '<' && c != '>' && c != '&'
	}
	return
}()

func hasByte(data []byte, i int, c byte) bool { return uint(i) < uint(len(data)) && data[i] == c }

func skipDigits(data []byte, i int) int {
	for uint(i) < uint(len(data)) && data[i]-'0' <= 9 {
		i++
	}
	return i
}

// Returns the end of the plain value that starts at i, or -1.
func skipPlain(data []byte, i, depth int) int {
	if i >= len(data) || depth > 32 {
		return -1
	}
	c := data[i]
	if c == '"' {
		for i++; uint(i) < uint(len(data)) && isPlainText[data[i]]; i++ {
		}
		if hasByte(data, i, '"') {
			return i + 1
		}
		return -1
	}
	if c == '[' || c == '{' {
		closer := c + 2
		if hasByte(data, i+1, closer) {
			return i + 2
		}
		for more := true; more; more = hasByte(data, i, ',') {
			if c == '{' {
				if !hasByte(data, i+1, '"') {
					return -1
				}
				if i = skipPlain(data, i+1, depth); !hasByte(data, i, ':') {
					return -1
				}
			}
			if i++; i < len(data) && data[i]-'1' <= 8 {
				if end := skipDigits(data, i); !hasByte(data, end, '.') {
					i = end
					continue
				}
			}
			i = skipPlain(data, i, depth+1)
		}
		if hasByte(data, i, closer) {
			return i + 1
		}
		return -1
	}
	if c >= 'a' {
		for _, word := range [...]string{"true", "false", "null"} {
			if len(data)-i >= len(word) && string(data[i:i+len(word)]) == word {
				return i + len(word)
			}
		}
		return -1
	}
	if c == '-' {
		i++
	}
	end := skipDigits(data, i)
	if end == i || data[i] == '0' && end > i+1 {
		return -1
	}
	if hasByte(data, end, '.') && skipDigits(data, end+1) > end+1 {
		return skipDigits(data, end+1)
	}
	return end
}
`

const decodeAdditions = `
func (d *decodeState) skipPlain() bool {
	end := skipPlain(d.data, d.off-1, 0)
	if end < 0 {
		return false
	}
	d.off, d.opcode = end, scanEndObject
	if d.data[end-1] == ']' {
		d.opcode = scanEndArray
	}
	d.scan.popParseState()
	return true
}

// Consumes an integer that a float64 holds exactly, and its comma. The scanner expects a value before and after.
func (d *decodeState) takeInteger() (int, bool) {
	data, i, n := d.data, d.off, 0
	for ; uint(i) < uint(len(data)) && data[i]-'0' <= 9; i++ {
		n = 10*n + int(data[i]-'0')
	}
	if i-d.off > 15 || !hasByte(data, i, ',') {
		return 0, false
	}
	d.off = i + 1
	return n, true
}

func takeIntegers[T int | int64 | float64](d *decodeState, values *[]T) (count int) {
	for n, ok := d.takeInteger(); ok; n, ok = d.takeInteger() {
		*values = append((*values)[:count], T(n))
		count++
	}
	return
}

// Decodes the integers at the start of an array into v, and returns how many there were.
func (d *decodeState) takeIntegers(v reflect.Value) int {
	if v.CanSet() {
		switch values := v.Addr().Interface().(type) {
		case *[]int:
			return takeIntegers(d, values)
		case *[]int64:
			return takeIntegers(d, values)
		case *[]float64:
			return takeIntegers(d, values)
		}
	}
	return 0
}
`

const encodeAdditions = `
func writeIntegers[T any](e *encodeState, values []T) (count int) {
	b := e.AvailableBuffer()
	for _, value := range values {
		n := int64(-1)
		switch number := any(value).(type) {
		case int:
			n = int64(number)
		case int64:
			n = number
		case float64:
			if number > 0 && number < 1e15 && number == float64(int64(number)) {
				n = int64(number)
			} else if math.Float64bits(number) == 0 {
				n = 0
			}
		}
		if n < 0 {
			break
		}
		if count++; count > 1 {
			b = append(b, ',')
		}
		b = strconv.AppendInt(b, n, 10)
	}
	e.Write(b)
	return
}

// Encodes the integers at the start of the array v, and returns how many there were.
func (e *encodeState) writeIntegers(v reflect.Value) int {
	if v.Kind() == reflect.Slice && v.CanInterface() {
		switch values := v.Interface().(type) {
		case []int:
			return writeIntegers(e, values)
		case []int64:
			return writeIntegers(e, values)
		case []float64:
			return writeIntegers(e, values)
		case []any:
			return writeIntegers(e, values)
		}
	}
	return 0
}
`

export const jsonPatches: GoPatch[] = [
  {
    file: 'encoding/json/scanner.go',
    edits: [
      {
        from: 'func checkValid(data []byte, scan *scanner) error {',
        to: '$& if isPlain(data) { return nil }',
      },
    ],
    additions: scannerAdditions,
  },
  {
    file: 'encoding/json/indent.go',
    edits: [
      {
        from: 'func appendCompact(dst, src []byte, escape bool) ([]byte, error) {',
        to: '$& if isPlain(src) { return append(dst, src...), nil }',
      },
    ],
  },
  {
    file: 'encoding/json/decode.go',
    edits: [
      { from: 'func (d *decodeState) skip() {', to: '$& if d.skipPlain() { return }' },
      { from: '\ti := 0\n\tfor {\n', to: '\ti := d.takeIntegers(v)\n\tfor {\n' },
      {
        from: 'var v = make([]any, 0)',
        to: '$&; for !d.useNumber { n, ok := d.takeInteger(); if !ok { break }; v = append(v, float64(n)) }',
      },
    ],
    additions: decodeAdditions,
  },
  {
    file: 'encoding/json/encode.go',
    edits: [
      {
        from: "e.WriteByte('[')\n\tn := v.Len()\n\tfor i := 0;",
        to: "e.WriteByte('[')\n\tn := v.Len()\n\tfor i := e.writeIntegers(v);",
      },
    ],
    additions: encodeAdditions,
  },
]
