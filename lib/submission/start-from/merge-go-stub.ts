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

/** A declaration with its comment. Only a handler has a message `type`. */
type StubPart = { type: string | undefined; name: string; text: string }

type RunCall = { start: number; node: string; server: string | undefined }

/**
 * Adds a Go stub's handlers and helpers to a program. Returns undefined if we can't be sure that the result would build and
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
  const isWanted = (type: string) => replaced.includes(type) || !mayHandle(type)
  const parts = splitStub(stub, [...inherited, ...added]).filter(({ type }) => !type || isWanted(type))
  const run = findRun(program, code, everything)
  if (run === undefined) return parts.some(({ type }) => type) ? undefined : program

  const others = blankComments(files.map(({ text }) => text).join('\n'))
  // Hints replace methods by name, so a new handler takes the name of the one that it replaces.
  const methodRenames = parts
    .filter(({ type = '' }) => run.server && replaced.includes(type))
    .filter(({ name }) => !mentions(others, name) && !mentions(code + others, `${name}Old`))
    .flatMap(({ name }) => [...code.matchAll(new RegExp(`(?<=\\b${name})\\b`, 'g'))])
    .map(({ index }) => ({ start: index, text: 'Old' }))
  const insertions = insertParts(parts, stub, code, applyEdits(code, methodRenames) + others, run)
  return insertions && applyEdits(program, [...renames.flat(), ...methodRenames, ...insertions])
}

/** A handler stays a method if the program has a server and `packageCode` leaves its name free. Otherwise it's a closure. */
function insertParts(
  parts: StubPart[],
  stub: string,
  code: string,
  packageCode: string,
  { start, node, server }: RunCall,
): Edit[] | undefined {
  const calls: string[] = []
  const declarations: string[] = []
  for (const { type, name, text } of parts) {
    const isFree = !mentions(packageCode, name)
    if (type === undefined) {
      // The task's text mentions the helpers, but the program works without them.
      if (isFree && addImports(code, stub, text)) declarations.push(server ? text : writeFunction(text))
    } else if (server && isFree) {
      calls.push(`${node}.Handle("${type}", ${server}.${name})\n`)
      declarations.push(text)
    } else {
      const closure = text.replace(/^func \(s \*server\) \w+(.*\})/ms, `${node}.Handle("${type}", func$1)`)
      calls.push(closure.replace(/\bs\.node\b/g, node))
    }
  }
  const marker = "// --- Added from this task's stub ---\n"
  const block = `${marker}${calls.join('')}// --- End of the added code ---\n\n`.replace(/^(?=.)/gm, '\t')
  return addImports(code, stub, [...calls, ...declarations].join(''))?.concat(
    calls.length > 0 ? { start, text: block } : [],
    declarations.length > 0 ? { start: code.length, text: ['', marker, ...declarations].join('\n') } : [],
  )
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

const mentions = (code: string, name: string): boolean => new RegExp(`\\b${name}\\b`).test(code)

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

/** Handlers go just before the call to `Run`. `server` is the variable there, if any, that is like the stub's `s`. */
function findRun(program: string, code: string, everything: string): RunCall | undefined {
  const [run, ...others] = code.matchAll(
    /^[ \t]+(?:(?:if )?err :?= |_ = |return |log\.Fatal\()?([\w.]+)\.Run\(\)/gm,
  )
  const node = run?.[1] ?? ''
  const hasLibrary = /^\s*(import )?(maelstrom )?"github\.com\/jepsen-io\/maelstrom\/demo\/go"/m.test(code)
  const isNode =
    code.includes(`${node}.Handle(`) ||
    new RegExp(`\\b${node.split('.').at(-1)}\\s*(:|:?=)\\s*maelstrom\\.NewNode\\(`).test(code)
  if (run === undefined || others.length > 0 || !hasLibrary || !isNode) return undefined
  const start = program.slice(0, run.index).replace(/(?<=\n)([ \t]*\/\/.*\r?\n)+$/, '').length
  const scope = code.slice(code.lastIndexOf('\nfunc ', start), start)
  const hasNode = /^type server struct ?\{[^}]*\bnode +\*maelstrom\.Node\b/m.test(everything)
  const server = /^\t(\w+) := (?:&server\{[^}]*\bnode: |newServer\()/m.exec(scope)?.[1]
  return { start, node, server: hasNode ? server : undefined }
}

/** Turns a method into a function whose first parameter is the node. */
function writeFunction(helper: string): string {
  return helper
    .replace(
      /\(s \*server\) (\w+)\((.*?)\)/,
      (_, name, rest) => `${name}(n *maelstrom.Node${rest && `, ${rest}`})`,
    )
    .replace(/\bs\.node\b/g, 'n')
}

/** Imports the stub's packages that `addition` uses. Returns undefined if one's name already means something else. */
function addImports(code: string, stub: string, addition: string): Edit[] | undefined {
  const group = /^import \(\s*?\n(?=((?:[ \t]*".*\r?\n)*))/m.exec(code)
  const edits: Edit[] = []
  for (const [line, path, name = ''] of stub.matchAll(/^\t"((?:\w+\/)*?(\w+))(?:\/v2)?"\n/gm)) {
    const isImported = new RegExp(`^\\s*(import )?"${path}(/v2)?"`, 'm').test(code)
    if (isImported || !mentions(blankComments(addition), `${name}\\.[A-Z]\\w*`)) continue
    if (group === null || mentions(code, name)) return undefined
    // gofmt sorts the imports.
    const earlier = group[1]?.split(/(?<=\n)/).filter((other) => other.trim() < line.trim()) ?? []
    edits.push({ start: group.index + group[0].length + earlier.join('').length, text: line })
  }
  return edits
}

/** The stub's handlers and helpers, in a form that needs no state but the server's `node`. Clients send the `requests`. */
function splitStub(stub: string, requests: string[]): StubPart[] {
  const declaration = /^(?:\/\/.*\n)*(func|type|var|const) (?:\(.*?\) )?(\w+).*\n((?:\n*[\t}].*\n)*)/gm
  const declarations = [...stub.matchAll(declaration)]
  const grouped = stub.match(/(?<=^\t)\w+(?= +=)/gm) ?? []
  const state = ['s\\.(?!node\\b)\\w+', ...declarations.map(([, , name]) => name), ...grouped].join('|')
  const isStateless = (code: string) => !mentions(blankComments(code).replace(/"[^"\n]*"/g, ''), `(${state})`)
  return declarations.flatMap(([text, keyword, name = '', body = '']): StubPart | [] => {
    const type = new RegExp(`^\\tn\\.Handle\\("(\\w+)", s\\.${name}\\)`, 'm').exec(stub)?.[1]
    const isHelper = keyword === 'const' || /^func (\(s \*server\) )?\w/m.test(text)
    if (isStateless(text.replace(/^\w+ (\(.*?\) )?\w+/m, ''))) return isHelper ? { type, name, text } : []
    if (type === undefined) return []
    const [decoding = ''] = /^\tvar req .*?json\.Unmarshal\(.*?^\t\}\n+/ms.exec(body) ?? []
    const kept = body.startsWith(decoding) && isStateless(decoding) ? decoding : ''
    const rest = body
      .slice(kept.length, -'\n}\n'.length)
      .replace(/^\t?(.*)/gm, (_, line) => `\t// ${line}`.trimEnd())
    // An error is a reply, which would make the sender of a one-way message exit.
    const error = `maelstrom.NewRPCError(maelstrom.NotSupported,\n\t\t"Not written yet: handle ${type}.")`
    const todo = `\t// TODO: adapt the stub's code to your program's state.\n${rest}\n`
    return {
      type,
      name,
      text: text.replace(
        body,
        () => `${kept}${todo}\treturn ${requests.includes(type) ? error : 'nil'}\n}\n`,
      ),
    }
  })
}
