import { dropImpliedChanges, type VariableChange } from '../../../runtime/program/code-recording.ts'
import type { CodeView } from './code-view.ts'
import { createMentionTest } from './mentions.ts'

/** A value and its parts, such as the fields of an object or the entries of a Map. */
export type VariableTree = { value?: string | undefined; parts: Map<string, VariableTree> }

/** `tree` is undefined if the step removed the variable. `before` has the old values of the parts that changed. */
export type CodeVariable = {
  name: string
  tree: VariableTree | undefined
  before: VariableTree | undefined
  changes: VariableChange[]
}

/** The node's variables after the step on display. Those that it changed come first, then those that it mentions. */
export function listVariables({
  sources,
  steps,
  index,
}: Pick<CodeView, 'sources' | 'steps' | 'index'>): CodeVariable[] {
  const root = replayChanges(steps, index)
  const changes = dropImpliedChanges(steps[index]?.changes ?? [])
  const before: VariableTree = { parts: new Map() }
  for (const { path, from } of steps[index]?.changes ?? [])
    if (from !== undefined) applyChange(before, { path, to: from })
  const mentioned = [...root.parts.keys()].filter(createMentionTest(sources, steps[index]))
  const names = new Set([...changes.map(({ path: [name = ''] }) => name), ...mentioned, ...root.parts.keys()])
  return Array.from(names, (name) => ({
    name,
    tree: root.parts.get(name),
    before: before.parts.get(name),
    changes: changes.filter(({ path }) => path[0] === name),
  }))
}

const lastReplays = new WeakMap<CodeView['steps'], { index: number; root: VariableTree }>()

/** Keeps the last result, because several panes need it for each frame. */
function replayChanges(steps: CodeView['steps'], index: number): VariableTree {
  const last = lastReplays.get(steps)
  if (last?.index === index) return last.root
  const root: VariableTree = { parts: new Map() }
  for (const { changes } of steps.slice(0, index + 1)) for (const change of changes) applyChange(root, change)
  lastReplays.set(steps, { index, root })
  return root
}

function applyChange(root: VariableTree, { path, to }: VariableChange): void {
  let tree = root
  for (const [depth, key] of path.entries()) {
    if (to === undefined && (depth === path.length - 1 || !tree.parts.has(key)))
      return void tree.parts.delete(key)
    const part = tree.parts.get(key) ?? { parts: new Map() }
    tree.parts.set(key, part)
    tree = part
  }
  tree.value = to
}
