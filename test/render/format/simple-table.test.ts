import { expect, it } from 'vitest'
import { paintPlain } from '../../../lib/render/format/paint.ts'
import { renderTable } from '../../../lib/render/format/simple-table.ts'

it('splits a wide table, and wraps a cell that is still too wide', () => {
  const table = { head: ['mode', 'lost', 'read'], rows: [['vv', '0', 'bread and milk']] }
  expect(renderTable(table, 17, paintPlain)).toEqual([
    '  mode  lost',
    '    vv     0',
    '',
    '  mode       read',
    '    vv  bread and',
    '             milk',
  ])
})
