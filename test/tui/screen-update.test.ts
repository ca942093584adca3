import { expect, it } from 'vitest'
import { screenUpdate } from '../../lib/tui/screen-update.ts'
import { coloured } from '../../lib/view/paint.ts'

it('writes nothing where nothing has changed', () => {
  expect(screenUpdate(['a', 'b'], ['a', 'b'])).toBe('')
})

it('names a colour once for neighbours that share it', () => {
  const line = coloured('bad', 'a') + coloured('bad', 'b') + coloured('good', 'c')
  expect(screenUpdate([], [line])).toContain(coloured('bad', 'ab') + coloured('good', 'c'))
})

it('lets no colour spill into the next line', () => {
  expect(screenUpdate([], coloured('bad', 'a\nb').split('\n'))).toContain('a\u001b[0m')
})
