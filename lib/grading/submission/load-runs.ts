// Reads what saved-runs.ts writes, and treats an invalid file as missing. It's a separate module so that grading doesn't
// wait for zod to load.

import { statSync } from 'node:fs'
import { z } from 'zod'
import type { Task } from '../../course/track/task.ts'
import type { UserSession } from '../../course/workspace/learner.ts'
import { readRun } from '../../course/workspace/runs.ts'
import type { TaskSubmission } from '../../course/workspace/submission.ts'
import { statePath, type Workspace } from '../../course/workspace/workspace.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import type { Report } from '../report/report.ts'
import { reportSchema } from '../report/report-schema.ts'
import { runIdForPlan } from '../report/run-id.ts'
import { findWorkspaceForRuns, getResultKey, getRunKey } from './saved-runs.ts'
import { traceSchema } from './trace-schema.ts'

type SavedRun = Trace & { programHash: string }

const savedRunSchema = traceSchema.extend({ programHash: z.string() })
const savedResultSchema = z.object({ report: reportSchema, featuredRunId: z.string().optional() })

export function loadSavedRun(
  submission: TaskSubmission,
  id: string,
  session: UserSession,
): SavedRun | undefined {
  const workspace = findWorkspaceForRuns(submission, session)
  // A run that failed with the workspace file can also be replayed with another file, such as a fixed copy.
  const run = workspace && (loadRun(workspace, getRunKey(id, submission)) ?? loadRun(workspace, id))
  return run && runIdForPlan(submission.task.number, run.plan) === id ? run : undefined
}

/** Loads the task's latest report. Its featured run is read lazily. */
export function loadLastResult(
  task: string,
  workspace: Workspace,
): { report: Report; featuredRun: Trace | undefined } | undefined {
  const saved = validate(savedResultSchema, readRun(workspace, getResultKey(task)))
  if (saved?.report.task !== task) return undefined
  const { report, featuredRunId } = saved
  let run: SavedRun | undefined
  return {
    report,
    get featuredRun() {
      run ??= featuredRunId === undefined ? undefined : loadRun(workspace, featuredRunId)
      // A later grading may have replaced the run, and the report refers to its events by ID.
      return run?.programHash === report.programHash ? run : undefined
    },
  }
}

/** When the task's latest report was saved, as a file's `mtimeMs`. */
export function getGradedTime(task: string, workspace: Workspace): number | undefined {
  return statSync(statePath(workspace, 'runs', `${getResultKey(task)}.json`), { throwIfNoEntry: false })
    ?.mtimeMs
}

/** Returns the number of the most recently graded task. */
export function findLastGradedTask(tasks: Task[], workspace: Workspace): string | undefined {
  const graded = tasks.flatMap(({ number }) => {
    const at = getGradedTime(number, workspace)
    return at === undefined ? [] : [{ number, at }]
  })
  return graded.sort((a, b) => b.at - a.at)[0]?.number
}

function loadRun(workspace: Workspace, key: string): SavedRun | undefined {
  return validate(savedRunSchema, readRun(workspace, key)) as SavedRun | undefined
}

/** Returns the input, because zod's copy reorders keys and drops the payloads of messages. */
function validate<Data>(schema: z.ZodType<Data>, input: unknown): Data | undefined {
  return schema.safeParse(input).success ? (input as Data) : undefined
}
