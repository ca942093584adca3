import { dirname } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { getLanguage } from '../../common/language.ts'
import { UserError } from '../../common/user-error.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import { readStub } from '../../course/track/stubs.ts'
import type { Task } from '../../course/track/task.ts'
import { getImportBase, rebaseImports } from '../../course/workspace/import-paths.ts'
import { resolveLinks } from '../../course/workspace/paths.ts'
import { resetTask } from '../../course/workspace/reset.ts'
import { getWorkspaceSubmission } from '../../course/workspace/submission.ts'
import { taskFilePath, type Workspace } from '../../course/workspace/workspace.ts'
import { loadGrader } from '../../rules/grader/load-grader.ts'
import { bundleProgram } from '../../runtime/kinds/bundle.ts'
import type { SourceFile } from '../program-snapshot.ts'
import { mergeGoStub, type RequestChanges } from './merge-go-stub.ts'
import { mergeStub } from './merge-stub.ts'
import { readGoPackage, readProgram } from './read-program.ts'
import { listHandledTypes, parseProgram } from './syntax.ts'

/**
 * The learner's program alone, their program with parts of the stub, or the stub with their program in a comment.
 * `files` are the rest of a Go package, which belong beside `text`.
 */
export type StartingProgram = { kind: 'copied' | 'merged' | 'commented'; text: string; files?: SourceFile[] }

/** The learner's `program`, moved to the new task. `text` is undefined if it couldn't be given that task's handlers. */
type Adaptation = { program: string; text: string | undefined; files?: SourceFile[] }

/** Replaces the file of `to` with the current program of `from`, in that program's language. */
export async function startTaskFrom(
  workspace: Workspace,
  from: Task,
  to: Task,
  at: string,
): Promise<ReturnType<typeof resetTask> & { program: StartingProgram }> {
  const source = getWorkspaceSubmission(from, workspace).file
  const language = getLanguage(source)
  const program = await buildStartingProgram(source, taskFilePath(workspace, to, language), from, to)
  return { ...resetTask(workspace, to, language, at, program), program }
}

/**
 * Turns the learner's program for `from`, in the file `source`, into one for the file `target` that has a handler for
 * each request of `to`. Both paths are absolute. Writes nothing.
 */
export async function buildStartingProgram(
  source: string,
  target: string,
  from: Task,
  to: Task,
): Promise<StartingProgram> {
  if (from.number === to.number)
    throw new UserError(
      'same-task',
      `Can't start ${to.number} from itself. Specify another task with --from.`,
    )
  const language = getLanguage(source)
  const adapt = { ts: adaptScript, go: adaptGoProgram }[language]
  const { program, text, ...rest } = await adapt(source, target, from, to)
  if (text === program) return { kind: 'copied', text, ...rest }
  if (text !== undefined) return { kind: 'merged', text: matchLineEndings(text, program), ...rest }
  const note = `// This is the stub for ${to.number}. Your code for ${from.number} is in a comment at the end.`
  const code = [program, ...(rest.files ?? []).map((file) => `--- ${file.path} ---\n${file.text}`)].join('\n')
  const commented = `${note}\n${readStub(to, language)}\n${code.replace(/^(?=.)/gm, '// ')}`
  return { kind: 'commented', text: matchLineEndings(commented, program) }
}

function matchLineEndings(text: string, program: string): string {
  return text.replace(/\r?\n/g, program.includes('\r\n') ? '\r\n' : '\n')
}

async function adaptGoProgram(source: string, target: string, from: Task, to: Task): Promise<Adaptation> {
  // The stub's header names the task twice.
  const program = readProgram(source, from)
    .replace(`// Task ${from.number}: ${from.title}`, `// Task ${to.number}: ${to.title}`)
    .replace(`workbench show ${from.number}`, `workbench show ${to.number}`)
  const rest = readGoPackage(source, target, from)
  const text = mergeGoStub(program, rest, readStub(to, 'go'), await compareRequests(from, to))
  return { program, text, files: rest.files }
}

async function adaptScript(source: string, target: string, from: Task, to: Task): Promise<Adaptation> {
  const moved = rebaseImports(readProgram(source, from), getImportBase(source), resolveLinks(dirname(target)))
  // The type argument selects the task's message types, as in `Node<'1.1'>`.
  const program = moved.replace(/(\bNode<\s*['"])\d+\.\d+/g, (_, prefix) => prefix + to.number)
  // The bundle includes any handlers that the learner moved to other files.
  const built = await bundleProgram(source)
  const bundle = built.kind === 'built' ? parseProgram(built.bundle.code) : undefined
  return { program, text: bundle && (await addHandlers(program, listHandledTypes(bundle), from, to)) }
}

/** Returns undefined if we can't be sure that the result would handle each request exactly once. */
async function addHandlers(
  program: string,
  handled: (string | undefined)[],
  from: Task,
  to: Task,
): Promise<string | undefined> {
  const { inherited, replaced, added: newRequests } = await compareRequests(from, to)
  const hasComputedTypes = handled.includes(undefined)
  const isUnfinished = !hasComputedTypes && inherited.some((type) => !handled.includes(type))
  if (isUnfinished) return undefined

  // `topology` means the same in every task, so a handler that's left over from an earlier one still works.
  const added = newRequests.filter((type) => !(type === 'topology' && handled.includes(type)))
  const isSuggested = (type: string) => ![...inherited, ...newRequests, ...handled].includes(type)
  const merge = () => mergeStub(program, readStub(to), { added, replaced, isSuggested })
  // Only a stub that's written to continue `from` has parts that work without the rest of it.
  const isOffered = to.startsFrom === from.number
  if (added.length === 0 && replaced.length === 0) return isOffered ? (merge() ?? program) : program
  // The learner's nodes may already send each other a message with a new request's name, such as `digest`.
  const mayClash = hasComputedTypes || added.some((type) => handled.includes(type))
  return isOffered && !mayClash ? merge() : undefined
}

async function compareRequests(from: Task, to: Task): Promise<RequestChanges> {
  const before = await loadRequests(from)
  const after = await loadRequests(to)
  const inherited = [...after.keys()].filter((type) => before.has(type))
  return {
    inherited,
    replaced: inherited.filter((type) => !isDeepStrictEqual(before.get(type), after.get(type))),
    added: [...after.keys()].filter((type) => !before.has(type)),
  }
}

/** The fields of each client request and its reply, by message type. */
async function loadRequests(task: Task): Promise<Map<string, unknown>> {
  const { contract, replySchemas } = await loadGrader(findPackageRoot(), task)
  return new Map(
    Object.entries(contract).map(([type, request]) => [type, { request, reply: replySchemas[type] }]),
  )
}
