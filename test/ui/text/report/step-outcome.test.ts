import { expect, it } from 'vitest'
import type { HandlerEffect, StateChange, Step } from '../../../../lib/grading/checks/steps.ts'
import { renderSteps } from '../../../../lib/ui/text/report/check-text.ts'

function renderOutcome(fields: Partial<Step>) {
  const source = { file: 'main.ts', line: 3 }
  return renderSteps([{ kind: 'send', text: 'Sent.', at: 0, source, ...fields }], 200)[1]?.trim()
}

const changed = (changes: StateChange[], omitted = 0): HandlerEffect => ({
  kind: 'changed',
  node: 'n3',
  changes,
  omitted,
})
const unchanged = (file: string): HandlerEffect => ({
  kind: 'unchanged',
  node: 'n3',
  lastLine: { file, line: 9 },
})

it.each([
  [changed([{ path: ['streams', 'n6', 'got'], from: '0', to: '1' }]), 'n3 changed streams.n6.got: 0 → 1.'],
  [
    changed(
      [
        { path: ['seen'], to: '7', isMember: true },
        { path: ['pending', '7'], from: '1' },
      ],
      2,
    ),
    'n3 added 7 to seen and deleted pending.7 (and 2 more changes).',
  ],
  [unchanged('main.ts'), 'n3 handled it, changed no variable, and finished at line 9.'],
  [{ ...changed([{ path: ['pending'], from: '1' }]), at: 1250 }, 'At 1.25 s, n3 deleted pending.'],
  [unchanged('store.ts'), 'n3 handled it, changed no variable, and finished at store.ts:9.'],
])('describes an effect below its step (%#)', (effect, text) => {
  expect(renderOutcome({ effect })).toBe(text)
})

it('says which change makes the run pass', () => {
  expect(renderOutcome({ passesIf: 'delivered' })).toBe('If this message had arrived, the run would pass.')
})
