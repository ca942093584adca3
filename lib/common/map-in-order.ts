/**
 * Maps items concurrently, up to `lookahead` beyond the current one, and yields the results in input order.
 * A rejection is thrown when its item is reached, and later results are discarded.
 */
export async function* mapInOrder<Item, Result>(
  items: readonly Item[],
  lookahead: number,
  mapper: (item: Item) => Promise<Result>,
): AsyncGenerator<Result> {
  const promises: Promise<Result>[] = []
  for (const [index] of items.entries()) {
    for (const item of items.slice(promises.length, index + 1 + lookahead)) {
      const result = mapper(item)
      // Prevents an unhandled rejection if this promise is awaited late or never.
      result.catch(() => {})
      promises.push(result)
    }
    yield await (promises[index] as Promise<Result>)
  }
}
