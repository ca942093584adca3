import { type Node, parse } from 'acorn'
import { ancestor } from 'acorn-walk'
import { isGoProgram } from './go/code.ts'
import { nodeJsHeader } from './script.ts'
import { programScriptName } from './script-names.ts'

/** Iterations of a loop and of all loops that it runs. Most endless loops get this far in well under a second. */
const mostIterations = 1_000_000

/** `start` is where its first label stands, if it has one. */
type Loop = { start: number; node: Node & { body: Node } }

/**
 * A stack trace shows where a program happened to be, which is often a harmless loop inside the endless one. In the code
 * returned here, a loop around one of the stack's frames throws when it comes round again after too many iterations. The
 * error's message is the stack frame of that loop in `code`. If the stack is empty, as after the engine gave up, any
 * loop may throw. Undefined if none can.
 */
export function insertLoopGuards(code: string, stack: string): string | undefined {
  const head = code.startsWith(nodeJsHeader) ? nodeJsHeader : ''
  const source = code.slice(head.length)
  const lines = [...stack.matchAll(new RegExp(`${programScriptName}:(\\d+)`, 'g'))].map(([, line]) =>
    Number(line),
  )
  const loops = isGoProgram(code) ? [] : loopsIn(source)
  const isSuspect = ({ node: { loc } }: Loop) =>
    lines.length === 0 || lines.some((line) => loc && loc.start.line <= line && line <= loc.end.line)
  if (!loops.some(isSuspect)) return undefined

  const insertions = loops.flatMap((loop) => {
    const { body, end, loc } = loop.node
    const frame = `at ${programScriptName}:${loc?.start.line}:${(loc?.start.column ?? 0) + 1}`
    const guard = isSuspect(loop)
      ? `if (++__iterations > __most) throw new Error("${frame}");`
      : '__iterations++;'
    return [
      { at: loop.start, text: `{ const __most = __iterations + ${mostIterations};` },
      { at: body.start, text: `{ ${guard}` },
      { at: body.end, text: '}' },
      { at: end, text: '}' },
    ]
  })
  const pieces = insertions
    .sort((a, b) => a.at - b.at)
    .map(({ at, text }, index, all) => text + source.slice(at, all[index + 1]?.at))
  return `${head}var __iterations = 0;${source.slice(0, insertions[0]?.at)}${pieces.join('')}`
}

/** Outer loops come before those inside them. */
function loopsIn(source: string): Loop[] {
  const loops: Loop[] = []
  const add = (node: Loop['node'], _state: unknown, path: Node[]) => {
    const parent = path.findLastIndex((one) => one !== node && one.type !== 'LabeledStatement')
    loops.push({ start: (path[parent + 1] ?? node).start, node })
  }
  const tree = parse(source, {
    ecmaVersion: 'latest',
    locations: true,
    allowAwaitOutsideFunction: true,
    allowReturnOutsideFunction: true,
  })
  ancestor(tree, {
    WhileStatement: add,
    DoWhileStatement: add,
    ForStatement: add,
    ForInStatement: add,
    ForOfStatement: add,
  })
  return loops.sort((a, b) => a.start - b.start)
}
