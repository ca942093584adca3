// Lessons and hints are written for the TypeScript node API and stubs. For a Go learner, this adds the entries of
// exercises/go-api.md that a text needs.
import { readExerciseFile } from './root.ts'
import type { Task } from './task.ts'

/** A list item that starts with the names that it explains, as in "- `Map`, `Object`: a `map`." */
const entryPattern = /^- (`[\w.]+`(?:, `[\w.]+`)*): (.+(?:\n {2}.+)*)/gm
const codePattern = /```.*?```|`[^`]+`/gs
/** Prose on replying by returning, which a Go handler can't do. The entry for `node.on` says so. */
const returnedReply = /\bhandler[^.?]*\breturn|\breturn[^.?]*\b(?:handler|reply)/i
/** The end of a Goal, which lists code that the Go starter lacks. */
const stubSupplies = /\s*The stub supplies\b.*/s

export function adaptGoalToGo(goal: string, task: Task): string {
  return addNotes(goal.replace(stubSupplies, ''), task.number)
}

/** A hint that relies on the stub gets the task's note, which says what to write in its place. */
export function adaptHintToGo(hint: string, task: Task): string {
  return addNotes(hint, /\bstub\b/.test(hint) ? task.number : undefined)
}

/** The library's pitfalls and every equivalent, as Markdown sections. */
export function readGoReference(): string {
  const page = readPage()
  return page.slice(page.indexOf('\n## '), page.indexOf('\n## Tasks')).trimStart()
}

function addNotes(markdown: string, taskNumber: string | undefined): string {
  const code = markdown.match(codePattern)?.join(' ') ?? ''
  const isMentioned = (name: string): boolean =>
    new RegExp(`\\b${name.replace('.', '\\.')}\\b`).test(code) ||
    (name === 'node.on' && returnedReply.test(markdown))
  const notes = [...readPage().matchAll(entryPattern)].flatMap(([entry, label = '', text]) => {
    const names = label.replaceAll('`', '').split(', ')
    if (/^`\d/.test(label)) return names[0] === taskNumber ? `- ${text}` : []
    const mentioned = names.filter(isMentioned).map((name) => `\`${name}\``)
    return mentioned.length > 0 ? entry.replace(label, mentioned.join(', ')) : []
  })
  const text = markdown.replace(/\b(the)\s+stub\b/gi, '$1 TypeScript stub')
  return notes.length > 0 ? `${text}\n\n**In Go:**\n\n${notes.join('\n')}` : text
}

function readPage(): string {
  return readExerciseFile('go-api.md').replaceAll('\r\n', '\n')
}
