import { expect, it, vi } from 'vitest'
import { Outlet } from '../../lib/sandbox/runner/outlet.ts'
import { planned } from '../support/run.ts'

// Go nodes are slow to start. If several starts pass in silence, the run counts as stuck and is repeated.
it('gives a sign of life after a single slow step', () => {
  let now = 0
  const write = vi.fn()
  const outlet = new Outlet(0, planned({}), () => now, false, write)
  outlet.beat('n1', 'starting', 0)
  expect(write).not.toHaveBeenCalled()
  now = 150
  outlet.beat('n2', 'starting', 0)
  expect(write).toHaveBeenCalledOnce()
})
