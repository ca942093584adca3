/**
 * Characters that never join a neighbor in a grapheme cluster: Latin, Greek, punctuation, arrows, box drawing, shapes
 * and Braille. A carriage return is excluded, because it joins a following line feed.
 */
// biome-ignore lint/suspicious/noControlCharactersInRegex: styled lines contain ESC
const standalone = /^[\u0000-\u000c\u000e-\u02ff\u0370-\u03ff\u2010-\u20cf\u2100-\u2bff]*$/

// Destructured, so that the build doesn't replace this reference too.
export const { Segmenter: NativeSegmenter } = Intl

/**
 * An `Intl.Segmenter` that skips ICU if every character is its own grapheme. Ink segments every line of every frame,
 * and the native iterator is slow enough to dominate rendering. The build substitutes this class in bundled packages.
 */
export class FastSegmenter {
  readonly #args: ConstructorParameters<typeof NativeSegmenter>
  #native: Intl.Segmenter | undefined

  constructor(...args: ConstructorParameters<typeof NativeSegmenter>) {
    this.#args = args
  }

  segment(input: string): Iterable<Intl.SegmentData> & Pick<Intl.Segments, 'containing'> {
    const granularity = this.#args[1]?.granularity ?? 'grapheme'
    if (granularity !== 'grapheme' || !standalone.test(input)) {
      // Created lazily, because construction takes 10 ms.
      this.#native ??= new NativeSegmenter(...this.#args)
      return this.#native.segment(input)
    }
    const segments = input.split('').map((segment, index) => ({ segment, index, input }))
    return { containing: (index = 0) => segments[index], [Symbol.iterator]: () => segments.values() }
  }
}
