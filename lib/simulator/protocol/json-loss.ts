// JSON.stringify sends only an object's own enumerable fields. This finds the objects whose data is somewhere else.

// Learner code may replace any built-in, so this module captures them early.
const { getOwnPropertyDescriptor, getOwnPropertyNames, getPrototypeOf, prototype: objectPrototype } = Object
const { apply } = Reflect
const { toString: getSource } = Function.prototype
const { isPrototypeOf: isAncestorOf } = objectPrototype

const isBasedOn = (base: object, value: object): boolean => apply(isAncestorOf, base, [value])

const typedArrayPrototype: object = getPrototypeOf(Uint8Array.prototype)
const sendArray = 'Send an array instead: [...value]'

const builtIns = [
  { base: Set.prototype, name: 'Set', fix: sendArray },
  { base: Map.prototype, name: 'Map', fix: `${sendArray}, or an object: Object.fromEntries(value)` },
  { base: Iterator.prototype, name: 'Iterator', fix: sendArray },
  { base: Promise.prototype, name: 'Promise', fix: 'Await it first' },
  { base: Error.prototype, name: 'Error', fix: 'Send its message instead' },
]

/** Prototypes whose instances JSON sends whole. A message can have thousands of instances of one class. */
const harmless = new WeakSet<object>()
const isHarmless = harmless.has.bind(harmless)
const markHarmless = harmless.add.bind(harmless)

/**
 * For an object with this prototype and no `toJSON`, says what it is, what JSON would lose, and the fix. Returns
 * undefined if JSON loses nothing.
 */
export function describeJsonLoss(prototype: object): string | undefined {
  if (isHarmless(prototype)) return undefined
  const name = findClassName(prototype)
  const subject = name ? `an instance of ${name}` : 'an object'
  for (let index = 0; index < builtIns.length; index++) {
    const builtIn = builtIns[index] as (typeof builtIns)[number]
    if (builtIn.base === prototype || isBasedOn(builtIn.base, prototype))
      return `an instance of ${name || builtIn.name}, and JSON would leave out its contents. ${builtIn.fix}`
  }
  // A typed array's elements are its own fields.
  const end = isBasedOn(typedArrayPrototype, prototype) ? prototype : objectPrototype
  for (let link: object | null = prototype; link !== null && link !== end; link = getPrototypeOf(link)) {
    const hidden = findHiddenData(link)
    if (hidden !== undefined)
      return `${subject}, and JSON would leave out ${hidden}. Send a plain object instead, or add a toJSON method`
  }
  markHarmless(prototype)
  return undefined
}

function findHiddenData(prototype: object): string | undefined {
  const owner = findClass(prototype)
  const source: string = owner ? apply(getSource, owner, []) : ''
  if (/^function \w*\(\) \{ \[native code\]/.test(source)) return 'its contents'
  const field = findPrivateField(source)
  if (field !== undefined) return `its private field ${field}`
  const names = getOwnPropertyNames(prototype)
  for (let index = 0; index < names.length; index++)
    if (getOwnPropertyDescriptor(prototype, names[index] as string)?.get) return `its getter ${names[index]}`
  return undefined
}

/** Reflection can't see private fields. The bundler prints each member of a class on its own line, all with one indent. */
function findPrivateField(source: string): string | undefined {
  const indent = /^class\b.*\n([ \t]+)/.exec(source)?.[1]
  if (indent === undefined) return undefined
  // The code recorder puts a static block before each private field.
  const holdsFunction = String.raw` = (?:async )?(?:\((?:[^()]|\([^()]*\))*\) =>|function\b)`
  return new RegExp(
    String.raw`^${indent}(?:static\{.*?\})?(#[\p{ID_Continue}$]+)(?!${holdsFunction})(?: =|;)`,
    'mu',
  ).exec(source)?.[1]
}

/** The function that has `prototype` as its own. */
function findClass(prototype: object): object | undefined {
  const owner: unknown = getOwnPropertyDescriptor(prototype, 'constructor')?.value
  return typeof owner === 'function' && owner.prototype === prototype ? owner : undefined
}

function findClassName(prototype: object): string {
  const owner = findClass(prototype)
  const name: unknown = owner && getOwnPropertyDescriptor(owner, 'name')?.value
  return typeof name === 'string' ? name : ''
}

/**
 * Whether `prototype` looks like data that was assigned to the key "__proto__". A deliberate prototype belongs to a class
 * or a built-in, or has only methods and accessors.
 */
export function isStrayPrototype(prototype: object): boolean {
  if (isHarmless(prototype) || findClass(prototype) || isBasedOn(Iterator.prototype, prototype)) return false
  const names = getOwnPropertyNames(prototype)
  for (let index = 0; index < names.length; index++) {
    const property = getOwnPropertyDescriptor(prototype, names[index] as string)
    if (property?.get === undefined && typeof property?.value !== 'function') return true
  }
  return names.length === 0
}

export const strayPrototypeMessage =
  'an object with a modified prototype, as after assigning to the key "__proto__", and JSON would leave that out. ' +
  'Use a Map or Object.create(null) for keys that can be any string'
