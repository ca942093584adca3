import { expect, it } from 'vitest'
import { FastSegmenter, NativeSegmenter } from '../../../lib/ui/text/fast-segmenter.ts'

const fast = new FastSegmenter()
const native = new NativeSegmenter()

const split = (segments: Iterable<Intl.SegmentData>) => Array.from(segments, ({ segment }) => segment)

it('agrees with ICU on whether a character joins its neighbors', () => {
  // The range extends past the last character that takes the fast path.
  const texts = Array.from({ length: 0x3100 }, (_, code) => `a${String.fromCharCode(code, code)}\n`)
  const differs = (text: string) => `${split(fast.segment(text))}` !== `${split(native.segment(text))}`
  expect(texts.filter(differs)).toEqual([])
})

it.each(['', '│ \u001b[32m✓\u001b[39m n1', 'e\u0301 👩‍💻 🇩🇪 ✖\ufe0f'])(
  'finds the same segments in %j',
  (text) => {
    expect([...fast.segment(text)]).toEqual([...native.segment(text)])
    for (let index = -1; index <= text.length; index++)
      expect(fast.segment(text).containing(index)).toEqual(native.segment(text).containing(index))
  },
)

it('leaves other granularities to ICU', () => {
  expect(split(new FastSegmenter('en', { granularity: 'word' }).segment('to n1'))).toEqual(['to', ' ', 'n1'])
})
