import { expect, it, vi } from 'vitest'
import { StreamingRecorder } from '../../../lib/runtime/sandbox/runner/streaming-recorder.ts'
import { createPlan } from '../../support/run.ts'

// Go nodes start slowly. Without heartbeats between them, the run would look stuck and be repeated.
it('sends a heartbeat after a single slow step', () => {
  let now = 0
  const write = vi.fn()
  const recorder = new StreamingRecorder(0, createPlan({}), () => now, false, write)
  recorder.heartbeat('n1', 'starting', 0)
  expect(write).not.toHaveBeenCalled()
  now = 150
  recorder.heartbeat('n2', 'starting', 0)
  expect(write).toHaveBeenCalledOnce()
})
