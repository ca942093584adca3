import { expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { readTaskSections } from '../../../lib/course/track/task-sections.ts'
import { readTaskHints } from '../../../lib/course/track/task-text.ts'
import { readDoc } from '../../package/docs.ts'

const tasks = allTasks(loadTrack())
const findTask = (number: string) => tasks.find((task) => task.number === number) ?? expect.unreachable()
const readGoal = (number: string) => readTaskSections(findTask(number), 'go').goal
const readHint = (number: string, id: string) =>
  readTaskHints(findTask(number), 'go').find((hint) => hint.id === id)?.text

/** The node's members, the stubs' helper, and JavaScript's global objects. */
const typeScriptName =
  /\b(?:node|performance|JSON|Date|console)\.[a-z]\w*|\b(?:Math|Number|Object|Promise|Array)(?=\.\w)|\b(?:pickPeers|createHash|setTimeout|setInterval)\b/g

/** The names that the items of a Markdown list start with. */
const listExplained = (markdown: string) =>
  (markdown.match(/^- `.+?`:/gm) ?? []).flatMap((label) => label.match(/[\w.]+/g) ?? [])

function listUnexplained(text: string, notes: string) {
  return (text.match(typeScriptName) ?? []).filter((name) => !listExplained(notes).includes(name))
}

it('has an equivalent for every member of the node API', () => {
  const members = readDoc('exercises/node-api.md').match(/(?<=^- `)node\.\w+/gm) ?? []
  expect(members).toContain('node.every')
  expect(listExplained(readDoc('exercises/go-api.md'))).toEqual(expect.arrayContaining(members))
})

it.each(tasks)('gives the equivalent of each name that $number uses, on the same page', (task) => {
  const { opening, problem, idea, goal, details, checks } = readTaskSections(task, 'go')
  for (const page of [goal, ...readTaskHints(task, 'go').map(({ text }) => text)]) {
    const [text = '', notes = ''] = page.split('**In Go:**')
    expect(listUnexplained(text, notes), page).toEqual([])
    expect(page).not.toMatch(/\bthe\s+stub\b/i)
  }
  expect(listUnexplained(details, details)).toEqual([])
  // These get no notes. Reports quote the rules.
  for (const text of [opening, problem, idea, ...checks.map(({ rule }) => rule)])
    expect(listUnexplained(text, ''), text).toEqual([])
})

it('adds only the equivalents that a text needs', () => {
  expect(listExplained(readGoal('1.4'))).toEqual(['node.after'])
  // "G-Set" isn't JavaScript's Set.
  expect(readHint('4.2', 'Getting started/nudge')).not.toContain('In Go')
})

it("says how to reply wherever a text returns a handler's reply", () => {
  expect(readGoal('0.1')).toContain('n.Reply(')
  expect(readGoal('1.1')).toContain('n.Reply(')
  expect(readHint('2.2', 'The three replies/approach')).toContain('n.Reply(')
})

it('says what to write in place of the code that a stub supplies', () => {
  expect(readGoal('2.3')).not.toContain('supplies')
  expect(readGoal('2.5')).toContain('You write the gossip too.')
  expect(readHint('4.5', 'Getting started/nudge')).toContain('You write the store too.')
})

it("doesn't promise the limit runs that a Go grading leaves out", () => {
  expect(readTaskSections(findTask('1.1')).details).toContain('## Limits')
  expect(readTaskSections(findTask('1.1'), 'go').details).not.toContain('## Limits')
})

it.each(tasks)('keeps the hints of $number the same hints, and shows Go only on request', (task) => {
  const hints = readTaskHints(task)
  expect(readTaskHints(task, 'go').map(({ id }) => id)).toEqual(hints.map(({ id }) => id))
  expect(JSON.stringify([hints, readTaskSections(task)])).not.toMatch(/In Go|Go equivalents|TypeScript stub/)
})
