import { expect, it } from 'vitest'
import type { HistoryEvent } from '../../../lib/analysis/history/history.ts'
import { listCaptions } from '../../../lib/render/pictures/history/captions.ts'
import { describeFields } from '../../../lib/render/pictures/history/fields.ts'

it.each([
  [{ digest: 'e3b0c44298fc1c14' }, 'digest e3b0c44'],
  [{ digest: '0000000000a3' }, 'digest "0000000000a3"'],
  [{ ts: '170000000000' }, 'ts "170000000000"'],
  [{ messages: [], counts: {} }, 'an empty "sync"'],
  [{ total: 0, ids: [1, '1'] }, 'total 0 and ids [1, "1"]'],
  [{ ids: Array(100).fill(7) }, '100 items in "ids"'],
  [{ a: 1, b: 2, c: 3, d: 4, e: 5 }, 'a 1, b 2, c 3 and 2 more fields'],
])('describes the fields of message %#', (fields, text) => {
  expect(describeFields({ type: 'sync', ...fields })).toBe(text)
})

it("doesn't describe several packets by the first one's contents or failure", () => {
  const send = (entries: number[], failure?: 'too-large'): HistoryEvent => ({
    kind: 'send',
    from: 'n1',
    to: 'n2',
    body: { type: 'repair', entries },
    values: [],
    isReply: false,
    failure,
  })
  const events = [send([1]), send([2, 3]), send([4, 5, 6], 'too-large')]
  const captions = listCaptions(
    { at: 0, events, cells: [], cutBefore: [] },
    { nodes: ['n1', 'n2'], model: 'register-store', cellKind: 'size', rows: [] },
  )
  expect(captions).toEqual(['n1 sends 2 "repair" messages to n2', 'n1 sends 3 entries to n2: too large'])
})
