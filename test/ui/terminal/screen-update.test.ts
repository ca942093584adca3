import { expect, it } from 'vitest'
import { screenUpdate } from '../../../lib/ui/terminal/screen-update.ts'
import { paintAnsi } from '../../../lib/ui/text/paint.ts'

it('writes nothing where nothing has changed', () => {
  expect(screenUpdate(['a', 'b'], ['a', 'b'])).toBe('')
})

it('names a colour once for neighbours that share it', () => {
  const line = paintAnsi('bad', 'a') + paintAnsi('bad', 'b') + paintAnsi('good', 'c')
  expect(screenUpdate([], [line])).toContain(paintAnsi('bad', 'ab') + paintAnsi('good', 'c'))
})

it('lets no colour spill into the next line', () => {
  expect(screenUpdate([], paintAnsi('bad', 'a\nb').split('\n'))).toContain('a\u001b[0m')
})
