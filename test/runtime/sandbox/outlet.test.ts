import { expect, it, vi } from 'vitest'
import { StreamingRecorder } from '../../../lib/runtime/sandbox/runner/streaming-recorder.ts'
import { createPlan } from '../../support/run.ts'

// Go nodes are slow to start. If several starts pass in silence, the run counts as stuck and is repeated.
it('gives a sign of life after a single slow step', () => {
  let now = 0
  const write = vi.fn()
  const outlet = new StreamingRecorder(0, createPlan({}), () => now, false, write)
  outlet.heartbeat('n1', 'starting', 0)
  expect(write).not.toHaveBeenCalled()
  now = 150
  outlet.heartbeat('n2', 'starting', 0)
  expect(write).toHaveBeenCalledOnce()
})
