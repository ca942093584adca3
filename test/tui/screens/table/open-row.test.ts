import { expect, it } from 'vitest'
import type { TimelineEntry } from '../../../../lib/analysis/explain/timeline.ts'
import type { HistoryEvent } from '../../../../lib/analysis/history/history.ts'
import { allTasks, loadTrack } from '../../../../lib/course/track/load.ts'
import { solutionFile } from '../../../../lib/course/track/solutions.ts'
import { runForTable } from '../../../../lib/demos/table-run.ts'
import type { Run } from '../../../../lib/rules/checks/run.ts'
import { recordCode } from '../../../../lib/runtime/sandbox/record-code.ts'
import { withSandbox } from '../../../../lib/testing/shared-sandbox.ts'
import type { StepperState } from '../../../../lib/tui/screens/stepper/state.ts'
import { bundleOrThrow, loadTask } from '../../../runtime/sandbox/harness.ts'
import { manualClock } from '../../fakes.ts'
import { flushPromises, inspect, startSession } from '../../start-session.ts'

const tasks = await Promise.all(allTasks(loadTrack()).map(({ number }) => loadTask(number)))

/** Compares the stepper's entry with what a caption says, without the row's `eventId`. */
function shows(
  { at, node, event, call }: TimelineEntry,
  told: HistoryEvent,
  isInRow: (at: number) => boolean,
  run: Run,
): boolean {
  const message = event && 'message' in event ? run.index.sent[event.message] : undefined
  const sends = [message?.event, ...(call?.sends ?? []).map(({ eventId = -1 }) => run.trace.events[eventId])]
  if (told.kind === 'send')
    return sends.some((send) => send?.kind === 'send' && send.body === told.body && isInRow(send.at))
  if (told.kind === 'request') return message?.event.body === told.body
  if (told.kind === 'drop')
    return (
      message?.drops.some((drop) => drop.src === told.from && drop.dest === told.to && isInRow(drop.at)) ===
      true
    )
  if (told.kind === 'change' || told.kind === 'restamp') return node === told.node && isInRow(at)
  return (
    event?.kind === (told.kind === 'duplicate' ? 'deliver' : told.kind === 'restart' ? 'start' : told.kind) &&
    isInRow(at)
  )
}

it.each(tasks.filter(({ grader }) => grader.example))(
  'opens each row of $task.number at its event',
  async ({ task, grader }) => {
    const file = solutionFile(task)
    const run = await withSandbox((sandbox) => runForTable({ task, grader, file }, 1, sandbox))
    if (run.kind !== 'finished') throw new Error(`The example ended with "${run.kind}".`)
    const bundle = await bundleOrThrow(file)
    const recording = await withSandbox((sandbox) => recordCode(sandbox, bundle, run.network.trace))
    const { rows, stepMs = 0 } = run.table

    for (const kind of ['own', 'reference'] as const) {
      const { session, press } = startSession({
        runTable: async () => ({ program: { kind, file }, run }),
        recordCode: async () => recording,
        clock: manualClock(),
      })
      press('w')
      await flushPromises()
      for (const row of rows) {
        press('enter')
        await flushPromises()
        const { entries, index, source } = inspect(session).stepper as StepperState
        const entry = entries[index] as TimelineEntry
        const isInRow = (at: number) => row.at - stepMs <= at && at <= row.at
        const told = row.events.filter((event) => event.kind !== 'traffic')
        const label = `the ${kind} program's row at ${row.at} ms`
        if (told.length === 0) expect(entry, label).toBe(entries.findLast(({ at }) => at <= row.at))
        else
          expect(
            told.some((event) => shows(entry, event, isInRow, source)),
            label,
          ).toBe(true)
        press('esc', 'right')
      }
    }
  },
)
