import { once } from 'node:events'
import path from 'node:path'
import { Worker } from 'node:worker_threads'
import { findPackageRoot } from '../../course/track/root.ts'
import type { FanoutQuery, FanoutResults } from './calculate.ts'

/** Keeps this thread free for keys and signals. Rejects with the signal's reason if it aborts. */
export async function calculateInWorker(query: FanoutQuery, signal: AbortSignal): Promise<FanoutResults> {
  const worker = new Worker(path.join(findPackageRoot(), 'dist', 'fanout-worker.js'), { workerData: query })
  try {
    const [results] = await once(worker, 'message', { signal })
    return results
  } catch (error) {
    throw signal.aborted ? signal.reason : error
  } finally {
    void worker.terminate()
  }
}
