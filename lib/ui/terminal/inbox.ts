/** An asynchronous FIFO queue with a single consumer. */
export type Inbox<Item> = {
  put(item: Item): void
  /** Adds the item only if the queue is empty. */
  offer(item: Item): void
  /** Removes the oldest item, waiting for one if necessary. */
  next(): Promise<Item>
  /** Resolves when the queue isn't empty, without removing anything. */
  waitForItem(): Promise<void>
}

export function createInbox<Item>(): Inbox<Item> {
  const items: Item[] = []
  let wakeConsumer = () => {}
  const put = (item: Item) => {
    items.push(item)
    wakeConsumer()
  }
  const waitForItem = async () => {
    while (items.length === 0) {
      await new Promise<void>((resolve) => {
        wakeConsumer = resolve
      })
    }
  }
  return {
    put,
    offer(item) {
      if (items.length === 0) put(item)
    },
    waitForItem,
    async next() {
      await waitForItem()
      return items.shift() as Item
    },
  }
}
