// Helpers for the trees of both parsers. This file imports neither, so a caller loads only the one that it needs.

/** Whether a walk leaves out one field of a node. */
type IsSkipped<Node> = (field: string, parent: Node) => boolean

export function listChildren<Node extends object>(node: Node, isSkipped?: IsSkipped<Node>): Node[] {
  const children: Node[] = []
  for (const field in node) {
    const value = node[field]
    if (typeof value !== 'object' || isSkipped?.(field, node)) continue
    for (const child of Array.isArray(value) ? value : [value]) if (child?.type) children.push(child)
  }
  return children
}

/** Lists `root` and its descendants, depth first. */
export function listNodes<Node extends object>(root: Node, isSkipped?: IsSkipped<Node>): Node[] {
  const nodes: Node[] = []
  const stack = [root]
  for (let node = stack.pop(); node; node = stack.pop()) {
    nodes.push(node)
    for (const child of listChildren(node, isSkipped).reverse()) stack.push(child)
  }
  return nodes
}

/** Returns undefined if the code has syntax that the parser rejects, or is nested too deeply. V8 may still run it. */
export function tryParsing<Result>(parse: () => Result): Result | undefined {
  try {
    return parse()
  } catch (error) {
    if (error instanceof SyntaxError || error instanceof RangeError) return undefined
    throw error
  }
}

/** Replaces the code from `start` to `end` with `text`. Without `end`, it's an insertion. */
export type Edit = { start: number; end?: number; text: string }

/** The edits must not overlap. Insertions at one position keep their order. */
export function applyEdits(code: string, edits: Edit[]): string {
  let result = ''
  let position = 0
  for (const { start, end = start, text } of edits.toSorted((a, b) => a.start - b.start)) {
    result += code.slice(position, start) + text
    position = end
  }
  return result + code.slice(position)
}

/** Whether a node is an assignment that may skip its right side. */
export function isLogicalAssignment({ operator }: { type: string; operator?: string }): boolean {
  return operator === '&&=' || operator === '||=' || operator === '??='
}
