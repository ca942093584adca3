import { expect, it, vi } from 'vitest'
import { StreamingRecorder } from '../../../lib/runtime/runner/streaming-recorder.ts'
import { createPlan } from '../../support/run.ts'

it('shortens log lines after 20 million characters', () => {
  const recorder = new StreamingRecorder(
    { kind: 'run', plan: createPlan({}) },
    () => 0,
    () => {},
  )
  const lengths = Array.from({ length: 2001 }, () => {
    const event = { kind: 'log' as const, node: 'n1', text: 'x'.repeat(10_000), at: 0 }
    recorder.record(event)
    return event.text.lastIndexOf('x') + 1
  })
  expect(lengths.slice(-2)).toEqual([10_000, 200])
})

// Go nodes start slowly. Without heartbeats between them, the run would look stuck and be repeated.
it('sends a heartbeat after a single slow call', () => {
  let now = 0
  const write = vi.fn()
  const recorder = new StreamingRecorder({ kind: 'run', plan: createPlan({}) }, () => now, write)
  recorder.heartbeat('n1', 'starting', 0)
  expect(write).not.toHaveBeenCalled()
  now = 150
  recorder.heartbeat('n2', 'starting', 0)
  expect(write).toHaveBeenCalledOnce()
})
