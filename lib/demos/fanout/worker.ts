// The entry point of dist/fanout-worker.js, which calculate-in-worker.ts starts.

import { parentPort, workerData } from 'node:worker_threads'
import { calculateFanout } from './calculate.ts'

parentPort?.postMessage(calculateFanout(workerData))
