import type { Node } from 'acorn'
import { ancestor } from 'acorn-walk'
import { parseBundle } from './parse-bundle.ts'
import { programScriptName } from './script-names.ts'
import { applyEdits } from './syntax-tree.ts'

/** Includes nested loops. Most infinite loops reach this in well under a second. */
const maxIterations = 1_000_000

/** `start` includes the loop's labels. */
type Loop = { start: number; node: Node & { body: Node } }

/**
 * Instruments `code` to locate an infinite loop, since a sampled stack often points at a harmless inner loop. Each loop
 * around a frame of `stack` throws after too many iterations, with its own stack frame as the error message. If the
 * stack is empty (after a V8 crash, say), all loops are guarded. Returns undefined if there is no loop to guard.
 */
export function insertLoopGuards(code: string, stack: string): string | undefined {
  const lines = [...stack.matchAll(new RegExp(`${programScriptName}:(\\d+)`, 'g'))].map(([, line]) =>
    Number(line),
  )
  const loops = findLoops(code)
  const isSuspect = ({ node: { loc } }: Loop) =>
    lines.length === 0 || lines.some((line) => loc && loc.start.line <= line && line <= loc.end.line)
  if (!loops.some(isSuspect)) return undefined

  const insertions = loops.flatMap((loop) => {
    const { body, end, loc } = loop.node
    const frame = `at ${programScriptName}:${loc?.start.line}:${(loc?.start.column ?? 0) + 1}`
    const guard = isSuspect(loop)
      ? `if (++__iterations > __limit) throw new Error("${frame}");`
      : '__iterations++;'
    return [
      { start: loop.start, text: `{ const __limit = __iterations + ${maxIterations};` },
      { start: body.start, text: `{ ${guard}` },
      { start: body.end, text: '}' },
      { start: end, text: '}' },
    ]
  })
  return `var __iterations = 0;${applyEdits(code, insertions)}`
}

/** Outer loops come before those inside them. */
function findLoops(source: string): Loop[] {
  const loops: Loop[] = []
  const add = (node: Loop['node'], _state: unknown, path: Node[]) => {
    const parent = path.findLastIndex(
      (enclosing) => enclosing !== node && enclosing.type !== 'LabeledStatement',
    )
    loops.push({ start: (path[parent + 1] ?? node).start, node })
  }
  ancestor(parseBundle(source), {
    WhileStatement: add,
    DoWhileStatement: add,
    ForStatement: add,
    ForInStatement: add,
    ForOfStatement: add,
  })
  return loops.sort((a, b) => a.start - b.start)
}
