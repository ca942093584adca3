import { describe, expect, it } from 'vitest'
import { type Language, languages } from '../../../lib/common/language.ts'
import { selectLanguage } from '../../../lib/course/track/language-blocks.ts'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import type { Task } from '../../../lib/course/track/task.ts'
import { readTaskSections } from '../../../lib/course/track/task-sections.ts'
import { readTaskHints } from '../../../lib/course/track/task-text.ts'

const typeScript = [
  /```(ts|js)\b.*/g,
  /(?<![.\w])(node|performance|JSON|Date|console|Math|Number|Object|Promise|Array)\.[a-zA-Z]\w*/g,
  /\b(createHash|setTimeout|setInterval|readBigUInt64BE|toString|localeCompare|structuredClone|node:\w+|__proto__)\b/g,
  /`(Set|Map|await|async|throw|catch|try|undefined|bigint|Infinity|this|src|===?|!==|\?\?=?)`/g,
  /=>|\[\.\.\.\w|\bnew (Set|Map)\b|\bconst \w+ = (?!\d|time\.)|\b(TypeScript|JavaScript)\b/g,
]
const go = /```go\b|\bs\.(node|mu)\b|\b(goroutine|SyncRPC|msg\.Src|json\.Unmarshal)\b|<!--/g

function listTexts(task: Task, language: Language) {
  const { prediction, checks, ...pages } = readTaskSections(task, language)
  return [
    ...Object.values(pages),
    prediction?.answer ?? '',
    ...readTaskHints(task, language).map(({ text }) => text),
  ]
}

describe.each(allTasks(loadTrack()))('task $number', (task) => {
  it('shows a Go learner no TypeScript', () => {
    const found = listTexts(task, 'go').flatMap((text) =>
      typeScript.flatMap((pattern) => text.match(pattern) ?? []),
    )
    expect(found).toEqual([])
  })

  it('shows a TypeScript learner no Go', () => {
    expect(listTexts(task, 'ts').flatMap((text) => text.match(go) ?? [])).toEqual([])
  })

  it('has the same Problem, Idea and checks in both languages', () => {
    const [ts, inGo] = languages.map((language) => {
      const { opening, problem, idea, prediction, checks } = readTaskSections(task, language)
      return { opening, problem, idea, prediction, checks: checks.map(({ name }) => name) }
    })
    expect(inGo).toEqual(ts)
  })

  it('has every hint in Go too, under the same ID, and with code if it shows code', () => {
    const inGo = readTaskHints(task, 'go')
    for (const { id, checks, text } of readTaskHints(task)) {
      const twin = inGo.find((hint) => hint.id === id)
      expect(twin?.checks, id).toEqual(checks)
      expect(twin?.text.includes('```go'), id).toBe(text.includes('```ts'))
    }
  })
})

it("doesn't promise the limit runs that a Go grading leaves out", () => {
  const task = allTasks(loadTrack()).find(({ number }) => number === '1.1') as Task
  expect(readTaskSections(task).details).toContain('## Limits')
  expect(readTaskSections(task, 'go').details).not.toContain('## Limits')
})

describe('the versions of a text', () => {
  const text =
    'a\r\n<!-- ts -->\r\nb\r\n<!-- go -->\r\nc\r\n<!-- end -->\r\n<!-- go -->\r\nd\r\n<!-- end -->\r\ne'

  it('leave one language, and the shared lines', () => {
    expect(selectLanguage(text, 'ts', 'x.md')).toBe('a\nb\ne')
    expect(selectLanguage(text, 'go', 'x.md')).toBe('a\nc\nd\ne')
  })

  it.each([
    ['<!-- ts -->\na', 'has no "<!-- end -->"'],
    ['a\n<!-- end -->', 'line 2 is out of order'],
    ['<!-- go -->\na\n<!-- ts -->\n<!-- end -->', 'line 3 is out of order'],
  ])('must be in order: %j', (markdown, error) => {
    expect(() => selectLanguage(markdown, 'ts', 'x.md')).toThrow(error)
  })
})
