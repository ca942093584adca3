type CallTest = (receiver: unknown, args: unknown[]) => boolean

// Captured before the learner's code can replace them.
const { getPrototypeOf } = Object
const { ownKeys } = Reflect
const { isSafeInteger } = Number
const { iterator } = Symbol
const setPrototype = Set.prototype

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null
const isPlainSet = (value: unknown) =>
  isObject(value) && getPrototypeOf(value) === setPrototype && ownKeys(value).length === 0
const isIterator = (value: unknown) => isObject(value) && 'next' in value

/** Recognizes valid arguments for the methods that loop over a collection, where V8 is much faster than core-js. */
export function findValidCallTest(owner: string, name: string): CallTest | undefined {
  if (owner === 'Set.prototype') return (set, args) => isPlainSet(set) && isPlainSet(args[0])
  if (name === 'groupBy')
    return (_, args) => isObject(args[0]) && iterator in args[0] && typeof args[1] === 'function'
  if (owner !== 'Iterator.prototype') return undefined
  switch (name) {
    case 'flatMap':
      // Its callback may return an invalid value.
      return undefined
    case 'toArray':
      return isIterator
    case 'drop':
    case 'take':
      return (items, args) => isIterator(items) && isSafeInteger(args[0]) && (args[0] as number) >= 0
    case 'reduce':
      return (items, args) => isIterator(items) && typeof args[0] === 'function' && args.length > 1
    default:
      return (items, args) => isIterator(items) && typeof args[0] === 'function'
  }
}
