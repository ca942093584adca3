/** An asynchronous FIFO queue with a single consumer. */
export function createInbox<Item>() {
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
    /** Adds the item only if the queue is empty. */
    offer(item: Item) {
      if (items.length === 0) put(item)
    },
    waitForItem,
    /** Removes the oldest item, waiting for one if necessary. */
    async next() {
      await waitForItem()
      return items.shift() as Item
    },
  }
}
