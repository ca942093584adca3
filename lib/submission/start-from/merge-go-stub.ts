import { applyEdits, type Edit } from '../../runtime/program/syntax-tree.ts'
import type { SourceFile } from '../program-snapshot.ts'

/** The rest of a Go program. */
export type GoPackage = {
  files: SourceFile[]
  /** The sources of the packages that it imports from its own module. They may register handlers too. */
  imported: string[]
  /** Whether it would build in the other task's folder. */
  isMovable: boolean
}

/** A task's requests, compared with an earlier task's. `replaced` are the `inherited` ones whose fields changed. */
export type RequestChanges = { inherited: string[]; replaced: string[]; added: string[] }

/**
 * Adds a Go stub's handlers and helper to a program. Returns undefined if we can't be sure that the result would build and
 * handle each request exactly once.
 */
export function mergeGoStub(
  program: string,
  { files, imported, isMovable }: GoPackage,
  stub: string,
  { inherited, replaced, added }: RequestChanges,
): string | undefined {
  const own = [program, ...files.filter(({ path }) => !path.endsWith('_test.go')).map(({ text }) => text)]
  if (!isMovable || own.some((text) => text.includes('//go:embed'))) return undefined
  const everything = blankComments([...own, ...imported].join('\n'))
  const registered = [...everything.matchAll(registration)].map(([, type]) => type)
  // If the learner wrapped `Handle`, then any string may be the type of a handler.
  const mayHandle = (type: string) =>
    registered.includes(undefined) ? everything.includes(`"${type}"`) : registered.includes(type)
  // `topology` means the same in every task, so a handler that's left over from an earlier one still works.
  const clashes = added.filter(
    (type) => mayHandle(type) && !(type === 'topology' && registered.includes(type)),
  )
  if (clashes.length > 0 || !inherited.every(mayHandle)) return undefined

  const code = blankComments(program)
  const renames = replaced.map((type) => (mayHandle(`${type}_old`) ? undefined : renameHandler(code, type)))
  if (!renames.every((rename) => rename !== undefined)) return undefined
  const handlers = [...stub.matchAll(/^\tn\.Handle\("(\w+)".*?^\t\}\)/gms)]
    .filter(([, type = '']) => type !== 'init' && (replaced.includes(type) || !mayHandle(type)))
    .map(([handler]) => handler)
  const insertions = handlers.length === 0 ? [] : insertHandlers(program, code, handlers.join('\n\n'))
  if (insertions === undefined) return undefined
  const hasHelper = /\bpickPeers\b/.test(blankComments(own.join('\n')))
  const helper = hasHelper ? [] : appendHelper(code, stub)
  return applyEdits(program, [...renames.flat(), ...insertions, ...helper])
}

/** Captures the message type, unless it's computed at run time. */
const registration = /\.Handle\b(?:\(\s*"(\w+)"\s*,)?/g

/** Replaces comments and raw strings with spaces, so that positions stay the same. */
function blankComments(source: string): string {
  return source.replace(
    /"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|\/\/.*|\/\*[\s\S]*?\*\/|`[^`]*`/g,
    (token) => (/^["']/.test(token) ? token : token.replace(/./g, ' ')),
  )
}

/** Commenting out a handler could leave a variable or an import unused, which Go rejects. So it gets another type. */
function renameHandler(code: string, type: string): Edit[] | undefined {
  const [match, ...others] = code.matchAll(new RegExp(`^([ \\t]*)[\\w.]+\\.Handle\\("${type}(?=")`, 'gm'))
  if (match === undefined || others.length > 0) return undefined
  const [text, indent] = match
  const note =
    `${indent}// "${type}" has different fields now, so the stub's handler replaces this one.\n` +
    `${indent}// If your nodes send it to each other, update those messages too.\n`
  return [
    { start: match.index, text: note },
    { start: match.index + text.length, text: '_old' },
  ]
}

/** Puts the handlers just before the call to `Run`, where the learner's variables are in scope. */
function insertHandlers(program: string, code: string, handlers: string): Edit[] | undefined {
  const [run, ...others] = code.matchAll(
    /^[ \t]+(?:(?:if )?err :?= |_ = |return |log\.Fatal\()?([\w.]+)\.Run\(\)/gm,
  )
  const node = run?.[1]
  if (run === undefined || others.length > 0 || !importsLibrary(code)) return undefined
  const isNode =
    code.includes(`${node}.Handle(`) ||
    new RegExp(`\\b${node?.split('.').at(-1)}\\s*(:|:?=)\\s*maelstrom\\.NewNode\\(`).test(code)
  const imports = handlers.includes('json.') ? requireImport(code, 'encoding/json') : []
  if (!isNode || imports === undefined) return undefined
  const start = program.slice(0, run.index).replace(/(?<=\n)([ \t]*\/\/.*\r?\n)+$/, '').length
  const body = handlers.replace(/\bn\.(?=[A-Z])/g, `${node}.`)
  const text = `\t// --- Added from this task's stub ---\n${body}\n\t// --- End of the added code ---\n\n`
  return [...imports, { start, text }]
}

/** The task's text mentions the stub's `pickPeers`, but the program works without it. */
function appendHelper(code: string, stub: string): Edit[] {
  const [helper] = /^\/\/ pickPeers .*/ms.exec(stub) ?? []
  const imports = requireImport(code, 'math/rand')
  if (helper === undefined || imports === undefined || !importsLibrary(code)) return []
  return [...imports, { start: code.length, text: `\n// --- Added from this task's stub ---\n\n${helper}` }]
}

function importsLibrary(code: string): boolean {
  return /^\s*(import )?(maelstrom )?"github\.com\/jepsen-io\/maelstrom\/demo\/go"/m.test(code)
}

/** Returns undefined if the package's name already means something else. */
function requireImport(code: string, path: string): Edit[] | undefined {
  if (new RegExp(`^\\s*(import )?"${path}(/v2)?"`, 'm').test(code)) return []
  const group = /^import \(\s*?\n/m.exec(code)
  if (group === null || new RegExp(`\\b${path.split('/').at(-1)}\\b`).test(code)) return undefined
  const start = group.index + group[0].length
  // gofmt sorts the imports.
  const lines = /^(?:[ \t]*".*\r?\n)*/.exec(code.slice(start))?.[0].split(/(?<=\n)/) ?? []
  const earlier = lines.filter((line) => line.trim() < `"${path}"`)
  return [{ start: start + earlier.join('').length, text: `\t"${path}"\n` }]
}
