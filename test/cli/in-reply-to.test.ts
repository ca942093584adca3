import { expect, it } from 'vitest'
import { runWorkbench } from './in-process.ts'
import { collapseWhitespace, createTempDir } from './workbench.ts'

/** Runs an echo node whose `in_reply_to` is the given expression. */
function runEcho(command: string, inReplyTo: string) {
  const program = `require('readline').createInterface(process.stdin).on('line', (line) => {
    const { src, dest, body: { type, echo, msg_id } } = JSON.parse(line)
    console.log(JSON.stringify({ src: dest, dest: src, body: { type: type + '_ok', echo, in_reply_to: ${inReplyTo} } }))
  })`
  return runWorkbench(`${command} node.cjs`, { cwd: createTempDir({ 'node.cjs': program }) })
}

const test = 'test -w echo --node-count 1 --time-limit 1'

it('accepts a node that assumes that init has msg_id 1', async () => {
  const { stdout } = await runEcho(`${test} --json --bin`, "type === 'init' ? 1 : msg_id")
  expect(JSON.parse(stdout).valid).toBe(true)
})

it.each([
  ['grade 0.1 --file', 'undefined', '"init_ok" without "in_reply_to"'],
  ['grade 0.1 --bin', 'undefined', '"init_ok" without "in_reply_to"'],
  [`${test} --bin`, '0', '"init_ok" with "in_reply_to": 0 instead of 1'],
  [`${test} --real --bin`, '0', '"init_ok" with "in_reply_to": 0 instead of 1'],
  ['grade 0.1 --file', '1', '"echo_ok" with "in_reply_to": 1 instead of 2'],
  ['grade 1.1 --file', "type === 'init' ? 1 : undefined", '"topology_ok" without "in_reply_to"'],
  [`${test} --bin`, "type === 'init' ? 1 : String(msg_id)", '"echo_ok" with "in_reply_to": "1" instead of 1'],
])('%s explains an in_reply_to of %s', async (command, inReplyTo, explanation) => {
  const { code, stdout } = await runEcho(command, inReplyTo)
  expect(code).toBe(1)
  expect(collapseWhitespace(stdout)).toContain(explanation)
  expect(collapseWhitespace(stdout)).not.toMatch(
    /threw|never replied|(didn't|did not) reply|last message it got/,
  )
})
