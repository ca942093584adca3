const { getOwnPropertyDescriptor, getPrototypeOf, isExtensible, ownKeys } = Reflect

type Key = string | symbol

/** How to get from one object to another: by a property, or else by the prototype. */
type Link = { from: number; key?: Key; part?: 'value' | 'get' | 'set' }

/** A property: the places of the objects that it has, or else its value, and what may be done with it. */
type Property = { key: Key; get: number; set: number; value: unknown; attributes: number }

const none = -1

/**
 * What some things lead to by properties and prototypes. Realms are all made alike, so one outline serves them all: of
 * each only its objects are kept, in the outline's order.
 */
export class ObjectGraphSnapshot {
  readonly #links: Link[] = []
  readonly #prototypes: number[] = []
  readonly #extensible: boolean[] = []
  readonly #properties: Property[][] = []
  readonly #passing: number

  /** The first things, so many as are `passing`, only lead to others. */
  constructor(things: readonly object[], passing = 0) {
    this.#passing = passing
    const places = new Map<unknown, number>(things.map((thing, place) => [thing, place]))
    const placeOf = (thing: unknown, link: Link): number => {
      if ((typeof thing !== 'object' || thing === null) && typeof thing !== 'function') return none
      const known = places.get(thing)
      if (known !== undefined) return known
      this.#links.push(link)
      places.set(thing, places.size)
      return places.size - 1
    }
    // Grows as it is read.
    for (const [thing, from] of places as Map<object, number>) {
      this.#prototypes.push(placeOf(getPrototypeOf(thing), { from }))
      this.#extensible.push(isExtensible(thing))
      this.#properties.push(
        ownKeys(thing).map((key) => {
          const property = getOwnPropertyDescriptor(thing, key) as PropertyDescriptor
          const part = 'value' in property ? 'value' : 'get'
          return {
            key,
            get: placeOf(property[part], { from, key, part }),
            set: placeOf(property.set, { from, key, part: 'set' }),
            value: property.value,
            attributes: attributesOf(property),
          }
        }),
      )
    }
  }

  /** All objects that the same things of another realm lead to, in which no program has been yet. */
  collectObjects(things: readonly object[]): object[] {
    const objects = [...things]
    for (const { from, key, part } of this.#links) {
      const thing = objects[from] as { [key: Key]: object }
      if (key === undefined || part === undefined) objects.push(getPrototypeOf(thing) as object)
      else if (part === 'value') objects.push(thing[key] as object)
      else objects.push((getOwnPropertyDescriptor(thing, key) as PropertyDescriptor)[part] as object)
    }
    return objects
  }

  /** Whether all of a realm's objects still are as they were. Asks nothing that could call a program. */
  matches(objects: readonly object[]): boolean {
    for (let place = this.#passing; place < objects.length; place++) {
      const object = objects[place] as object
      const prototype = this.#prototypes[place] as number
      if (getPrototypeOf(object) !== (prototype === none ? null : objects[prototype])) return false
      if (isExtensible(object) !== this.#extensible[place]) return false
      const properties = this.#properties[place] as Property[]
      const keys = ownKeys(object)
      if (keys.length !== properties.length) return false
      for (let index = 0; index < keys.length; index++) {
        const { key, get, set, value, attributes } = properties[index] as Property
        if (keys[index] !== key) return false
        const now = getOwnPropertyDescriptor(object, key) as PropertyDescriptor
        if (attributesOf(now) !== attributes) return false
        if (attributes < accessor) {
          if (get === none ? !Object.is(now.value, value) : now.value !== objects[get]) return false
        } else if (now.get !== objects[get] || now.set !== objects[set]) return false
      }
    }
    return true
  }
}

const accessor = 8

/** The yes and no of a property as one number. */
function attributesOf(property: PropertyDescriptor): number {
  const { enumerable, configurable } = property
  const kind = 'value' in property ? (property.writable ? 1 : 0) : accessor
  return kind + (enumerable ? 2 : 0) + (configurable ? 4 : 0)
}
