import { expect, it } from 'vitest'
import { inspect, startSession } from '../start-session.ts'

it('says that a letter does nothing, except in a text field', () => {
  const { session, press } = startSession()
  press('enter', 'r')
  expect(inspect(session).notice).toContain('r does nothing')
  press(':', 'r')
  expect(inspect(session).notice).toBe('')
})
