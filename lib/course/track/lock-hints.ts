/** The tag of the hints for a Go program whose goroutine is blocked. Every task has them. */
export const blockedTag = 'blocked-goroutine'

const common = { topic: 'Locks and blocked goroutines', checks: [blockedTag] }

export const lockHints = [
  {
    ...common,
    step: 'nudge' as const,
    text:
      'Find the line at which the goroutine is waiting. What has to happen before it can continue, and which goroutine would do that? ' +
      'If it needs a mutex, follow each path from every `Lock` of that mutex to its `Unlock`.',
  },
  {
    ...common,
    step: 'approach' as const,
    text:
      'Put `defer mu.Unlock()` right after `mu.Lock()`, in a small function, so that an early return releases the lock too. ' +
      "A `sync.Mutex` isn't reentrant: while you hold it, don't call a function that locks it.\n\n" +
      'Never hold a lock while you wait for `SyncRPC`, a channel or `time.Sleep`. Copy what you need, unlock, and then wait. ' +
      'Give each `SyncRPC` a context with a timeout, because its reply may never come. ' +
      'A send on an unbuffered channel waits until another goroutine receives.',
  },
]
