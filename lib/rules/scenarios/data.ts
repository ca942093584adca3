// The values and keys of every task's runs. "Values" in exercises/protocol.md says what a program must accept.
import { type Arbitrary, double, integer, jsonValue, Random, string } from 'fast-check'
import { xorshift128plus } from 'pure-rand/generator/xorshift128plus'
import type { Json, Value } from '../../simulator/protocol/message.ts'
import type { Rng } from '../../simulator/random.ts'
import { pickRandom, randInt, randomDistinctValues, toShuffled } from './sampling.ts'

/** Which values a run uses. */
export type DataStyle =
  /** Numbers of four or five digits. */
  | 'plain'
  /** Anything that a search of the messages can identify. */
  | 'unusual'
  /** Values such as 0 and "", which a message may contain by coincidence. */
  | 'ambiguous'
  /** One value of every kind. */
  | 'complete'

/** Valid values that break a program that uses them as object keys, tests their truthiness, or sorts them as strings. */
export const edgeCaseValues: Value[] = [0, '', 1, '1', -1, 2.5, 'constructor', '__proto__', 'a b', 'ü']

/** Falsy, equal as strings, or like a sentinel or a node ID. */
const ambiguousValues: Value[] = [0, '', '0', 1, '1', -1, 'null', 'n1']

/** Whether a message that has this value might not be about it: it could be a counter, a default or an ID. */
export const isAmbiguousValue = (value: Json) => ambiguousValues.includes(value as Value)

/** A value, followed by near-duplicates that a lossy ID, digest or comparison takes for it. */
type Family = [Value, ...Value[]]

function drawFamilies(rng: Rng): Family[] {
  const [number = 0] = randomDistinctValues(rng, 1)
  const text = 'café 🙂 ab'
  const path = (start: string, middle: string, end: string) =>
    `${start}${'/folder'.repeat(40)}/${middle}/${'file/'.repeat(20)}${end}`
  return [
    [
      text,
      text.toUpperCase(),
      text.normalize('NFD'),
      `${text} `,
      text.replace('🙂', '🙃'),
      text.replace('ab', 'ba'),
    ],
    [path('a', 'a', 'a'), path('b', 'a', 'a'), path('a', 'b', 'a'), path('a', 'a', 'b')],
    [number, -number, number + 1e-7, number + 2 ** 32, `0${number}`],
  ]
}

/** How many values of a `complete` run must spread before the others are written, so that those look like duplicates. */
export const originalCount = 3

/** How many values `drawValues` returns for a `complete` run. */
export const completeCount = 36

/** Each has several separators or escapes, so that a few values test many encodings. */
const hardToEncode: Value[] = [
  'a,b;c:d|e=f&g/h.i-j_k#l@m',
  ' a\nb\r\nc\td\u0000e\u001f\u2028',
  '"a" \'b\' \\n $& %20+<c>\\',
  '{"a":[1,2]}',
  '2024-01-01T00:00:00Z',
  '日本語',
  'constructor',
  '__proto__',
  Number.MAX_SAFE_INTEGER - 1,
  1e21,
]

/** fast-check's `sample` is asynchronous, and a plan is built synchronously. */
function draw<T>(rng: Rng, arbitrary: Arbitrary<T>, count: number): T[] {
  const source = xorshift128plus(randInt(rng, 0, 2 ** 31 - 1))
  return Array.from({ length: count }, () => {
    source.jump()
    return arbitrary.generate(new Random(source), undefined).value
  })
}

/** Finds what the lists above don't think of. */
const drawArbitraryValues = (rng: Rng): Value[] => [
  ...draw(rng, string({ minLength: 8, maxLength: 12 }), 1),
  // fast-check's own Unicode strings take almost a second to set up. The range ends before the surrogates.
  String.fromCodePoint(...draw(rng, integer({ min: 0x80, max: 0xd7ff }), 5)),
  ...draw(rng, double({ min: 1e-12, max: 1e12, noNaN: true, noInteger: true }), 1),
]

/** Distinct values for a broadcast or a set, in the order of their first writes. A run that needs more keeps plain numbers. */
export function drawValues(rng: Rng, style: DataStyle): Value[] {
  switch (style) {
    case 'plain':
      return []
    case 'ambiguous':
      return toShuffled(rng, ambiguousValues)
    case 'unusual': {
      // Most runs have only a few values, so near-duplicates stay together.
      const others = [...hardToEncode, ...drawArbitraryValues(rng)]
      const groups = drawFamilies(rng).map(([original, ...twins]) => [original, ...toShuffled(rng, twins)])
      return toShuffled(rng, [...groups, toShuffled(rng, others)]).flat()
    }
    case 'complete': {
      const families = drawFamilies(rng)
      const twins = families.flatMap((family) => family.slice(1))
      const others = [...twins, ...hardToEncode, ...ambiguousValues, ...drawArbitraryValues(rng)]
      return [...families.map(([original]) => original), ...toShuffled(rng, others)]
    }
  }
}

/** Like `drawValues`, for a store's keys. */
export const drawKeys = (rng: Rng, style: DataStyle): string[] => [
  ...new Set(drawValues(rng, style).map(String)),
]

/** Pairs of a value and the one that overwrites it. A program that merges the two, or skips an empty one, gets it wrong. */
export function drawOverwrites(rng: Rng): [Json, Json][] {
  const fresh = () => randomDistinctValues(rng, 1)[0] as number
  const kept = fresh()
  const nested = fresh()
  const item = fresh()
  const digits = fresh()
  // The round trip replaces -0, which JSON can't carry.
  const arbitrary = JSON.parse(JSON.stringify(draw(rng, jsonValue({ maxDepth: 2 }), 2))) as Json[]
  const [original, ...twins] = pickRandom(rng, drawFamilies(rng))
  // biome-ignore format: one pair per line
  return [
    ...[null, false, 0, '', [], {}].map((empty): [Json, Json] => [fresh(), empty]),
    [{ a: kept, b: fresh() }, { a: kept }],
    [{ a: { b: nested } }, { a: { b: null, c: nested } }],
    [[item, fresh()], [item]],
    [[fresh()], { value: fresh(), ts: 1, type: 'error' }],
    [digits, String(digits)],
    [original, pickRandom(rng, twins)],
    [{ id: fresh() }, [fresh(), ...arbitrary]],
  ]
}
