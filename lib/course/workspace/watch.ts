import { statSync } from 'node:fs'

/** Editors often save in several writes, which should count as one change. */
const debounceMs = 100

/** Calls `onChange` when a file is modified, replaced, deleted or recreated. Resolves to a stop function once ready. */
async function watchFile(file: string, onChange: () => void): Promise<() => void> {
  try {
    return await createWatcher(file, onChange, { usePolling: false })
  } catch {
    // Fall back to polling if the OS has run out of file watchers.
    return createWatcher(file, onChange, { usePolling: true })
  }
}

/** Like `watchFile`, for a caller that can't wait: a change made while the watcher starts is reported once it's ready. */
export function startWatching(file: string, onChange: () => void): () => void {
  let stopped = false
  const notify = () => stopped || onChange()
  const before = getFingerprint(file)
  const ready = watchFile(file, notify)
  void ready.then(() => getFingerprint(file) === before || notify())
  return () => {
    stopped = true
    void ready.then((stop) => stop())
  }
}

function getFingerprint(file: string): string {
  try {
    const { mtimeMs, size } = statSync(file)
    return `${mtimeMs} ${size}`
  } catch {
    return 'missing'
  }
}

async function createWatcher(
  file: string,
  onChange: () => void,
  options: { usePolling: boolean },
): Promise<() => void> {
  const { watch } = await import('chokidar')
  const watcher = watch(file, { ...options, ignoreInitial: true })
  let timer: NodeJS.Timeout | undefined
  const stop = () => {
    clearTimeout(timer)
    void watcher.close()
  }
  watcher.on('all', (event) => {
    clearTimeout(timer)
    if (event === 'add' || event === 'change' || event === 'unlink') timer = setTimeout(onChange, debounceMs)
  })
  try {
    await new Promise<void>((resolve, reject) => watcher.once('ready', resolve).on('error', reject))
  } catch (error) {
    stop()
    throw error
  }
  return stop
}

/** Yields once immediately, then after each change. Changes made while the consumer is busy are coalesced. */
export async function* watchChanges(file: string): AsyncGenerator<void> {
  let changed = true
  let wake = () => {}
  const stop = await watchFile(file, () => {
    changed = true
    wake()
  })
  try {
    for (;;) {
      if (!changed) {
        await new Promise<void>((resolve) => {
          wake = resolve
        })
      }
      changed = false
      yield
    }
  } finally {
    stop()
  }
}
