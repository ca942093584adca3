import { expect, it } from 'vitest'
import { grade } from '../../../lib/grading/grade/grade.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'

const harness = await setUpHarness()

async function gradeCounter({ onAdd = '', onRead = '' }) {
  const program = `export default (node) => {
    let value = 0
    node.on('add', ({ delta }) => { value += delta; ${onAdd}; return { type: 'add_ok' } })
    node.on('read', () => { ${onRead}; return { type: 'read_ok', value } })
  }`
  return (await grade(await harness.createGradeOptions('5.5', program))).report
}

it.each([
  ['seq-kv', /handler sent a "cas" to seq-kv, but no task provides/],
  ['lin-tso', /handler sent a "cas" to lin-tso, but no task provides/],
  ['n1', /handler sent a message, but reads must not have side effects/],
])('explains a read that sends to %s', async (dest, message) => {
  const { checks } = await gradeCounter({ onRead: `node.send('${dest}', { type: 'cas' })` })
  expect(checks.find(({ status }) => status === 'failed')?.message).toMatch(message)
})

it("names a service that another handler calls, even if the failure's steps don't show it", async () => {
  const { notes } = await gradeCounter({ onAdd: "node.send('lww-kv', { type: 'write' })" })
  expect(notes?.find(({ id }) => id === 'missing-service')?.message).toMatch(
    /^n\d sent a "write" to lww-kv, but no task provides/,
  )
})
