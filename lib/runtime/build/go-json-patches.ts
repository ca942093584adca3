import type { GoPatch } from './go-patch.ts'

// Gossip consists of arrays of integers, and encoding/json decodes each element through reflection, which is slow in
// WebAssembly. This shortcut leaves any other input, and every error, to the original code.

const decoderAdditions = `
// Consumes the integers at the start of an array, as long as a comma follows and a float64 holds them exactly.
func (d *decoderState) ReadIntegers(add func(int)) {
	for start := d.prevEnd; ; start = d.prevEnd + 1 {
		end := start + jsonwire.ConsumeSimpleNumber(d.buf[start:])
		if end == start || end-start > 15 || d.needMore(end) || d.buf[end] != ',' {
			return
		}
		n, _ := jsonwire.ParseUint(d.buf[start:end])
		add(int(n))
		d.prevStart, d.prevEnd = start, end
		d.Tokens.Last.Increment()
	}
}
`

const sliceAdditions = `
// Decodes the integers at the start of an array into a new slice, and returns how many there were.
func takeIntegers(dec *jsontext.Decoder, va addressableValue, uo *jsonopts.Struct) int {
	const numberOptions = jsonflags.StringifyNumbers | jsonflags.StringTag | jsonflags.UnmarshalAnyWithRawNumber
	if va.Cap() > 0 || uo.Unmarshalers != nil || uo.Flags.Get(numberOptions) {
		return 0
	}
	switch values := va.Addr().Interface().(type) {
	case *[]int:
		export.Decoder(dec).ReadIntegers(func(n int) { *values = append(*values, n) })
	case *[]any:
		export.Decoder(dec).ReadIntegers(func(n int) { *values = append(*values, float64(n)) })
	}
	return va.Len()
}
`

export const jsonPatches: GoPatch[] = [
  { file: 'encoding/json/jsontext/decode.go', edits: [], additions: decoderAdditions },
  {
    file: 'encoding/json/v2/arshal_default.go',
    edits: [
      { from: 'mustZero := true //', to: 'i := takeIntegers(dec, va, uo); $&' },
      { from: 'va.SetLen(cap)\n\t\t\t}\n\t\t\tvar i int', to: 'va.SetLen(cap)\n\t\t\t}\n' },
    ],
    additions: sliceAdditions,
  },
]
