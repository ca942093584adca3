import type { Mistake } from './mistake.ts'

/** A mistake that one unusual key or value triggers. It has no detector, because reruns find it on any task. */
export type DataMistake = Required<Pick<Mistake, 'slug' | 'title' | 'cause' | 'fix' | 'exampleTask'>>

export type UnusualKind = keyof typeof dataMistakes

export const dataMistakes = {
  inherited: {
    slug: 'object-as-map',
    title: 'Plain object used as a map',
    cause:
      'In JavaScript, every plain object inherits "constructor" and "toString", ' +
      'and assigning to "__proto__" changes its prototype instead of adding a key.',
    fix:
      'Use a Map or a Set, because {} already has this property. ' +
      'Send a Map as Object.fromEntries(map) if the task requires an object, or else as [...map] for new Map() to read.',
    exampleTask: '4.3',
  },
  falsy: {
    slug: 'drops-falsy-values',
    title: 'A falsy value is mishandled',
    cause:
      'The usual reason is a truthiness test, such as "if (value)" or "value || …", which rejects 0, "", false and null. ' +
      'In Go, it\'s an "omitempty" tag.',
    fix: "`if (value)`, `||` and Go's `omitempty` take this value for missing. Test for presence, or remove the tag.",
    exampleTask: '0.1',
  },
  coerced: {
    slug: 'type-coercion',
    title: 'Numbers and strings are mixed up',
    cause:
      '1 and "1" are different values. They collide if the program converts one to the other, as an object key does.',
    fix: "JavaScript's object keys, conversions, joins and loose equality mix up numbers and strings. Store values as they are, or as JSON.",
    exampleTask: '1.1',
  },
  'near-duplicate': {
    slug: 'similar-values-collide',
    title: 'Similar values are treated as one',
    cause:
      'An ID, a hash or a comparison may ignore part of a value, such as its case, its end or its fraction.',
    fix: 'Compare and hash the whole value.',
    exampleTask: '4.1',
  },
  punctuated: {
    slug: 'unescaped-separator',
    title: 'Punctuation or whitespace is mishandled',
    cause:
      'Keys and values can contain any character. The program may join them into a string and split it again, or trim them.',
    fix: 'Send arrays and objects, or encode values as JSON, so that a string can contain any character.',
    exampleTask: '4.1',
  },
  structured: {
    slug: 'inspects-stored-values',
    title: 'An array or object is mishandled',
    cause: 'The program may merge or flatten a value that it should only store, or compare it by reference.',
    fix: 'Store and replace the value as a whole, and compare it by its contents.',
    exampleTask: '4.3',
  },
  numeric: {
    slug: 'narrowed-numbers',
    title: 'A negative, fractional or large number is mishandled',
    cause: 'A value can be negative, fractional or larger than 32 bits.',
    fix: 'Follow this number through your code, and find where it changes or loses precision.',
    exampleTask: '4.1',
  },
  reserved: {
    slug: 'value-as-marker',
    title: 'A value that looks like an ID or a marker is mishandled',
    cause: 'Values may share a collection or a field with node IDs, or with markers such as "null".',
    fix: 'Keep keys and values apart from node IDs and markers, in their own collections and fields.',
    exampleTask: '4.1',
  },
  other: {
    slug: 'unusual-value',
    title: 'One key or value is mishandled',
    cause: 'The program assumes something about keys or values, such as their length or their alphabet.',
    fix: 'Follow it through your code, and store, compare and send it unchanged.',
    exampleTask: '4.1',
  },
} satisfies Record<string, DataMistake>

/** Everything that a report can name: the grader's detectors, and the mistakes that reruns find on every task. */
export function listNamedMistakes({ mistakes }: { mistakes: Mistake[] }): (Mistake | DataMistake)[] {
  return [...mistakes, ...Object.values(dataMistakes)]
}
