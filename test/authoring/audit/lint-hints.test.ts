import { expect, it } from 'vitest'
import { lintHints } from '../../../lib/authoring/audit/lint-hints.ts'
import type { Hint } from '../../../lib/course/track/task-text.ts'
import { createHints } from '../../support/hints.ts'

const start = {}
const nudge = { checks: ['reads'] }
const approach = { ...nudge, step: 'approach' } as const
const code = { ...nudge, step: 'code', text: '```ts\nread()\n```' } as const

it.each<[string, Partial<Hint>[], string]>([
  ['a check without hints', [start], '"reads"'],
  ['a missing nudge', [start, approach, code], '"reads"'],
  ['a missing approach', [start, nudge, code], '"reads"'],
  ['code in a nudge', [start, { ...nudge, text: code.text }, approach], 'listing'],
  ['code in an approach', [start, nudge, { ...approach, text: code.text }], 'listing'],
  ['no hint on how to begin', [nudge, approach], 'how to begin'],
  [
    'a beginning for a failed check',
    [start, { ...nudge, text: 'Start with a flood.' }, approach],
    'how to begin',
  ],
  ['a repeated topic', [start, nudge, approach, { ...nudge, id: '2' }], 'twice'],
])('reports %s', (_, hints, warning) => {
  expect(lintHints(createHints(...hints), [{ id: 'reads' }])).toEqual([expect.stringContaining(warning)])
})
