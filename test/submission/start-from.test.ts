import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { buildDeclarations } from '../../bin/build/declarations.mjs'
import { allTasks } from '../../lib/course/track/load.ts'
import { requireTask } from '../../lib/course/track/resolve-task.ts'
import { readStub } from '../../lib/course/track/stubs.ts'
import { taskFilePath } from '../../lib/course/workspace/workspace.ts'
import { buildStartingProgram } from '../../lib/submission/start-from/start-from.ts'
import { createTempDir, programPath, track } from '../cli/workbench.ts'
import { typeCheck } from '../course/workspace/type-check.ts'

const getTask = (number: string) => requireTask(track, number, '.')
const getStub = (number: string) => readStub(getTask(number))
const editStub = (number: string) => `${getStub(number)}// Mine.\n`
const readProgram = (number: string) => readFileSync(programPath(number, 'solution.ts'), 'utf8')
const listHandlers = (source: string) =>
  [...source.matchAll(/^ {2}node\.on\('(\w+)'/gm)].map(([, type]) => type)
const prepend = (number: string, code: string) =>
  readProgram(number).replace(/^export default.*/m, `$&\n${code}`)

function start(from: string, to: string, program = readProgram(from)) {
  const folder = createTempDir({ [taskFilePath({ folder: '' }, getTask(from))]: program })
  const getFile = (number: string) => taskFilePath({ folder }, getTask(number))
  return buildStartingProgram(getFile(from), getFile(to), getTask(from), getTask(to))
}

it('keeps every line from each task that a task builds on, and adds no missing or repeated names', async () => {
  const pairs = allTasks(track).flatMap(({ number, builds }) => builds.map((from) => ({ from, to: number })))
  const files: Record<string, string> = {}
  for (const { from, to } of pairs) {
    for (const [name, program] of Object.entries({ solution: readProgram(from), stub: editStub(from) })) {
      const { text } = await start(from, to, program)
      for (const line of program.replace(`Node<'${from}'`, `Node<'${to}'`).split('\n'))
        expect(text).toContain(line.trim())
      expect(listHandlers(text)).toEqual([...new Set(listHandlers(text))])
      files[`${from}-${name}-${to}.ts`] = text
    }
  }
  const errors = await typeCheck(await buildDeclarations(), files)
  // These programs gossip with a message that the learner has to redesign: `merge` has other fields in 4.2, and
  // `kv_merge` has no type in 5.6.
  expect(errors.match(/[\w.-]+\.ts(?=\()/g)).toEqual(['4.1-solution-4.2.ts', '4.3-solution-5.6.ts'])
})

it.each(allTasks(track).filter(({ startsFrom }) => startsFrom))(
  "has each helper of $number's stub once",
  async ({ number, startsFrom = '' }) => {
    const { text } = await start(startsFrom, number)
    for (const helper of getStub(number).match(/(function|export const) \w+/g) ?? [])
      expect(text.split(helper)).toHaveLength(2)
  },
)

it.each(['1.2', '1.3', '1.5'])('only copies a program from 1.1 to %s, which adds no request', async (to) => {
  const computed =
    "export default ({ on }) => ['topology', 'broadcast', 'read'].forEach((type) => on(type, () => {}))"
  for (const program of [readProgram('1.1'), computed])
    expect(await start('1.1', to, program)).toEqual({
      kind: 'copied',
      text: program.replace("'1.1'", `'${to}'`),
    })
})

it("keeps a finished configure, and its variables' defaults", async () => {
  const { text } = await start('1.1', '1.4')
  expect(text).toContain('\n  let maxDelayMs = 50\n')
  expect(text).toContain("\n    maxDelayMs = max_delay_ms\n    return { type: 'configure_ok' }\n")
})

it("adapts the supplied code to the learner's names", async () => {
  const program =
    "const main = (self) => {\r\n\tconst fanout = () => {}; self.on('read', fanout); self.on('broadcast', fanout) }\r\nexport default main"
  const { text } = await start('1.1', '2.1', program)
  expect(text).toContain('let fanout2 = 2')
  expect(text).toContain("self.on('configure', (body) => {\r\n    fanout2 = body.fanout")
})

it('ignores an attempt that is commented out', async () => {
  const comment = `/* First try\n${getStub('2.1')}*/\n`
  const { text } = await start('1.1', '2.1', comment + readProgram('1.1'))
  expect(text.startsWith(comment)).toBe(true)
  expect(listHandlers(text.slice(comment.length))).toContain('configure')
})

it("replaces a handler whose request's fields changed", async () => {
  const { kind, text } = await start('4.1', '4.2')
  expect(kind).toBe('merged')
  expect(text.match(/^ *node\.on\('merge'.*/gm)).toEqual(["  node.on('merge', () => {"])
})

it("adds no empty handler beside the learner's own gossip handler", async () => {
  const { text } = await start('1.3', '2.3')
  expect(listHandlers(text)).toEqual(['configure', 'topology', 'broadcast', 'gossip', 'read'])
})

it.each([
  ['2.3', '4.1'],
  ['4.3', '4.4'],
  ['4.3', '4.5'],
  ['1.4', '2.5'],
  ['2.3', '2.5'],
  ['4.1', '5.5'],
])('keeps the whole stub from %s to %s, whose requests differ', async (from, to) => {
  expect(await start(from, to)).toEqual({ kind: 'commented', text: expect.stringContaining(getStub(to)) })
})

it.each([
  ['a syntax error', prepend('2.3', 'if (')],
  ['a missing import', `import './gone.ts'\n${readProgram('2.3')}`],
  ['a missing handler', 'export default function (node) {}'],
  ["a message with the new request's name", prepend('2.3', "node.on('digest', () => {})")],
  ['a computed message type', prepend('2.3', 'node.on(node.id, () => {})')],
  ['a first statement that would continue ours', prepend('2.3', '(async () => {})();')],
])('keeps the whole stub if the program has %s', async (_, program) => {
  expect(await start('2.3', '2.4', program)).toEqual({
    kind: 'commented',
    text: expect.stringContaining(getStub('2.4')),
  })
})
