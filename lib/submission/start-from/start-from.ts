import { isDeepStrictEqual } from 'node:util'
import { findPackageRoot } from '../../course/track/root.ts'
import { readStub } from '../../course/track/stubs.ts'
import type { Task } from '../../course/track/task.ts'
import { copyProgram } from '../../course/workspace/reset.ts'
import { taskFilePath, type Workspace } from '../../course/workspace/workspace.ts'
import { loadGrader } from '../../rules/grader/load-grader.ts'
import { bundleProgram } from '../../runtime/build/bundle.ts'
import { mergeStub } from './merge-stub.ts'
import { listHandledTypes, parseProgram } from './syntax.ts'

/** The learner's program alone, their program with parts of the stub, or the stub with their program in a comment. */
export type StartingProgram = { kind: 'copied' | 'merged' | 'commented'; text: string }

/** Turns the learner's program for `from` into one that has a handler for each request of `to`. Writes nothing. */
export async function buildStartingProgram(
  workspace: Workspace,
  from: Task,
  to: Task,
): Promise<StartingProgram> {
  const program = copyProgram(workspace, from, to)
  // The bundle includes any handlers that the learner moved to other files.
  const built = await bundleProgram(taskFilePath(workspace, from))
  const bundle = built.kind === 'built' ? parseProgram(built.bundle.code) : undefined
  const text = bundle && (await adaptProgram(program, listHandledTypes(bundle), from, to))
  if (text === program) return { kind: 'copied', text }
  if (text !== undefined) return { kind: 'merged', text: matchLineEndings(text, program) }
  const note = `// This is the stub for ${to.number}. Your code for ${from.number} is in a comment at the end.`
  const commented = `${note}\n${readStub(to)}\n${program.replace(/^(?=.)/gm, '// ')}`
  return { kind: 'commented', text: matchLineEndings(commented, program) }
}

function matchLineEndings(text: string, program: string): string {
  return text.replace(/\r?\n/g, program.includes('\r\n') ? '\r\n' : '\n')
}

/** Returns undefined if we can't be sure that the result would handle each request exactly once. */
async function adaptProgram(
  program: string,
  handled: (string | undefined)[],
  from: Task,
  to: Task,
): Promise<string | undefined> {
  const before = await loadRequests(from)
  const after = await loadRequests(to)
  const requests = [...after.keys()]
  const inherited = requests.filter((type) => before.has(type))
  const hasComputedTypes = handled.includes(undefined)
  const isUnfinished = !hasComputedTypes && inherited.some((type) => !handled.includes(type))
  if (isUnfinished) return undefined

  const replaced = inherited.filter((type) => !isDeepStrictEqual(before.get(type), after.get(type)))
  // `topology` means the same in every task, so a handler that's left over from an earlier one still works.
  const added = requests.filter(
    (type) => !before.has(type) && !(type === 'topology' && handled.includes(type)),
  )
  const isSuggested = (type: string) => !after.has(type) && !handled.includes(type)
  const merge = () => mergeStub(program, readStub(to), { added, replaced, isSuggested })
  // Only a stub that's written to continue `from` has parts that work without the rest of it.
  const isOffered = to.startsFrom === from.number
  if (added.length === 0 && replaced.length === 0) return isOffered ? (merge() ?? program) : program
  // The learner's nodes may already send each other a message with a new request's name, such as `digest`.
  const mayClash = hasComputedTypes || added.some((type) => handled.includes(type))
  return isOffered && !mayClash ? merge() : undefined
}

/** The fields of each client request and its reply, by message type. */
async function loadRequests(task: Task): Promise<Map<string, unknown>> {
  const { contract, replySchemas } = await loadGrader(findPackageRoot(), task)
  return new Map(
    Object.entries(contract).map(([type, request]) => [type, { request, reply: replySchemas[type] }]),
  )
}
