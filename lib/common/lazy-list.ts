/** An array, or a list that computes an item only when it's read. Indexes count from the start. */
export type LazyList<Item> = { readonly length: number; at(index: number): Item | undefined }

export function mapLazily<Item, Result>(list: LazyList<Item>, map: (item: Item) => Result): LazyList<Result> {
  return {
    length: list.length,
    at: (index) => (index < list.length ? map(list.at(index) as Item) : undefined),
  }
}

export function dropLazily<Item>(list: LazyList<Item>, count: number): LazyList<Item> {
  return { length: list.length - count, at: (index) => list.at(count + index) }
}

export function toArray<Item>(list: LazyList<Item>): Item[] {
  return Array.from({ length: list.length }, (_, index) => list.at(index) as Item)
}
