import { relative } from 'node:path'
import { resolveTask } from '../course/track/resolve-task.ts'
import { paintPlain } from '../render/format/paint.ts'
import { unicodeSymbols } from '../render/format/symbols.ts'
import { gradeSubmission, isPassed } from '../submission/grade-submission.ts'
import type * as api from './api.ts'
import { checkArguments } from './arguments.ts'
import { resolveProgram, resolveSeed } from './options.ts'
import { withSandbox } from './shared-sandbox.ts'

export const grade: typeof api.grade = async (options) => {
  checkArguments('grade', [options])
  const cwd = process.cwd()
  const task = resolveTask(options.task, { cwd })
  const file = resolveProgram(options.file)
  const seed = resolveSeed(options.seed)
  // A stopped clock omits the duration, so the report is safe to snapshot.
  const { report } = await withSandbox((sandbox) =>
    gradeSubmission(sandbox, { task, file }, { cwd, now: () => 0 }, { seed }),
  )
  const { renderBriefReport } = await import('../render/print/brief-report.ts')
  const style = {
    width: 80,
    paint: paintPlain,
    symbols: unicodeSymbols,
    base: cwd,
    fileArg: relative(cwd, file),
  }
  return {
    passed: isPassed(report),
    verdict: report.verdict,
    report: renderBriefReport(report, style).join('\n'),
    checks: report.checks.map(({ id, name, status, required, message }) => ({
      id,
      name,
      status,
      required,
      message,
    })),
    mistakes: report.mistakes.map(({ slug, title, cause, fix }) => ({ slug, title, cause, fix })),
  }
}
