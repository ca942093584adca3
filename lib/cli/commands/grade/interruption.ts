import { type PartialGrading, renderInterruptedGrading } from '../../../render/print/interrupted-grading.ts'
import type { GradeEvent } from '../../../report/grade-event.ts'
import { InterruptedError } from '../../process/interruption.ts'
import type { GradeInvocation } from './command.ts'

/**
 * On Ctrl-C, prints what's known about each task that has started and wasn't forgotten. With --json or a reporter it goes
 * to stderr, because CI could mistake a partial document for a result. Call it after `showProgress`, which must erase
 * its display first.
 */
export function reportOnInterrupt({ options, context }: GradeInvocation) {
  const gradings = new Map<string, PartialGrading>()
  // An interrupted command isn't awaited, so this must be printed from the abort listener.
  context.signal.addEventListener('abort', () => {
    if (!(context.signal.reason instanceof InterruptedError)) return
    const print = options.json || options.reporter ? context.notify : context.print
    for (const [task, grading] of gradings)
      for (const line of ['', ...renderInterruptedGrading(task, grading, context.style)]) print(line)
  })
  return {
    forget: (task: string) => gradings.delete(task),
    record(task: string, event: GradeEvent): void {
      if (event.kind === 'planned') {
        const checks = event.checks.flatMap(({ id, name, required }) =>
          required ? { id, name, held: 0 } : [],
        )
        gradings.set(task, { done: 0, runs: event.runs, checks })
      }
      const grading = gradings.get(task)
      if (grading && event.kind === 'verdict') grading.verdict = event
      if (!grading || event.kind !== 'run') return
      grading.done = event.done
      grading.runs = event.runs
      if (event.outcome === 'fatal') grading.hasFatalRun = true
      for (const check of grading.checks) {
        check.failure ??= event.failed.find(({ id }) => id === check.id)
        if (event.held.includes(check.id)) check.held++
      }
    },
  }
}
