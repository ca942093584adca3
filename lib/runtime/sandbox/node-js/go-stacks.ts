/**
 * Where a goroutine waits for a lock or to send on a channel, in the program's own code, read from what
 * `runtime.Stack(…, true)` gives. Loops that receive or select are left out: right programs wait there all the time.
 */
export function findBlockedGoroutine(stacks: string): string | undefined {
  // The goroutine that asked is in Go's own library, which tells where that is.
  const [, library] = /^\t(.*\/)syscall\/js\//m.exec(stacks) ?? []
  // A confined build uses -trimpath, so only the learner's files have absolute paths.
  const isLibrary = (folder: string) =>
    library === undefined ? !folder.startsWith('/') : folder.startsWith(library)
  for (const stack of stacks.split('\n\n')) {
    const [, state] = /^goroutine \d+ \[(sync\.(?:RW)?Mutex\.\w+|chan send)/.exec(stack) ?? []
    const own = [...stack.matchAll(/^\t(.*\/)(.+\.go:\d+)/gm)].find(
      ([, folder = '']) => !isLibrary(folder) && !/\/(pkg\/mod|vendor)\//.test(folder),
    )
    if (state !== undefined && own !== undefined) return `${own[2]}: a goroutine is blocked in ${state}`
  }
  return undefined
}
