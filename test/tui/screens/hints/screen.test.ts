import { expect, it } from 'vitest'
import { UserError } from '../../../../lib/common/user-error.ts'
import { violatedReport } from '../../../render/reports.ts'
import { createHints } from '../../../support/hints.ts'
import { renderApp } from '../../render.tsx'
import { inspect } from '../../start-session.ts'
import { hints } from '../../track.ts'

it('records each new hint, but not reopening or browsing', async () => {
  const { press, services } = await renderApp()
  expect((await press('enter', 'h', 'h')).match(/Hint: Topic \d/g)).toEqual(['Hint: Topic 2'])
  expect(await press('esc', 'h', 'left')).toContain('Is this value new?')
  expect(await press('right', 'right')).toContain("You haven't seen this hint yet.")
  expect(services.progress.hints).toEqual(['1', '2'])
  expect(await press('o', 'h')).toContain('There are no more hints about the checks.')
})

it('starts with the failed check, and returns to the run screen', async () => {
  const { press, session } = await renderApp({ lastResult: () => ({ report: violatedReport }) })
  expect(await press('enter', 'enter', 'h')).toMatch(/Failed check.*✗.*Hint: Topic 3/s)
  expect(inspect(session).hints?.level).toBe(3)
  expect(await press('h')).toContain('Hint: Topic 2')
  expect(await press('right', 'right')).toContain('Hint: Topic 3')
  await press('esc')
  expect(inspect(session)).toMatchObject({ screen: 'result' })
})

it.each([
  ['a failed limit run', { threshold: { quantity: 'values', failsWith: 1001 } }, 3],
  ['an incorrect result before a traffic rule', {}, 2],
])('starts with the hint for %s', async (_, details, level) => {
  const failure = { name: 'A check', required: true, status: 'failed', message: '' } as const
  const checks = [
    { ...failure, id: 'cost', traffic: {} },
    { ...failure, id: 'convergence', ...details },
  ]
  const { press, session } = await renderApp({
    readHints: () => createHints({ checks: ['cost'] }, { checks: ['convergence'] }, { checks: ['limits'] }),
    lastResult: () => ({ report: { ...violatedReport, checks } }),
  })
  await press('enter', 'enter', 'h')
  expect(inspect(session).hints?.level).toBe(level)
})

it("doesn't show unseen hints below the current one in a large window", async () => {
  const { press } = await renderApp(
    {
      lastResult: () => ({ report: violatedReport }),
      readHints: () => hints.map((hint) => ({ ...hint, topic: 'Duplicates' })),
    },
    { columns: 120, rows: 40 },
  )
  const frame = await press('enter', 'h')
  expect(frame).toContain('when a value comes back')
  expect(frame).not.toContain('Is this value new?')
})

it('treats a graded stub as a starting point, in its checks, its result and its first hint', async () => {
  const { press } = await renderApp({ lastResult: () => ({ report: { ...violatedReport, isStub: true } }) })
  const frames = [await press('enter'), await press(':result'), await press('h')].join('\n')
  expect(frames).toMatch(/not started.*Write your program in this file.*Hint: Topic 1/s)
  expect(frames).not.toContain('✗')
})

it('asks before giving the solution away', async () => {
  const hints = createHints({ step: 'code', text: '```ts\nsecret()\n```' })
  const { press, services } = await renderApp({ readHints: () => hints })
  expect(await press('enter', 'h', 'h')).toContain('gives away')
  expect(services.progress.hints).toEqual([])
  expect(await press('o')).toContain('secret()')
})

it("shows a hint even if it can't be recorded", async () => {
  const recordHint = () => Promise.reject(new UserError('disk-full', 'The disk is full.'))
  const { press } = await renderApp({ recordHint })
  expect(await press('enter', 'h')).toMatch(/Is this value new.*The disk is full/s)
})
