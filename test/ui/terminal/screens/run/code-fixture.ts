import { step } from '../../../../../lib/grading/checks/steps.ts'
import type { GradeEvent } from '../../../../../lib/grading/report/grade-event.ts'
import type { CodeRecording, CodeStep } from '../../../../../lib/runtime/program/code-recording.ts'
import type { EventOf } from '../../../../../lib/simulator/trace/event.ts'
import { broadcast, floodTrace, ring } from '../../../flood.ts'
import { violatedReport } from '../../../reports.ts'

export const mainFile = violatedReport.file
export const helperFile = '/home/ada/gossip-workspace/forward.ts'

/** n1 sends 42 to n2 and n3 at the same time, and later 43. */
export const trace = floodTrace(ring(3), [broadcast(100, 'n1', 42), broadcast(500, 'n1', 43)], {
  scenario: 'ring-of-6',
  seed: 3,
})

const sends = trace.events.filter((event) => event.kind === 'send')
const toN2 = sends.find(({ src, dest }) => src === 'n1' && dest === 'n2') as EventOf<'send'>
const steps = [
  { ...step.event(toN2, 'n1 sent 42 to n2.'), source: { file: 'forward.ts', line: 2 } },
  step.missing(600, 'n3 never retried.', { node: 'n3' }),
]

export const gradedEvents: GradeEvent[] = [
  {
    kind: 'done',
    featuredRun: trace,
    report: {
      ...violatedReport,
      checks: violatedReport.checks.map((check) =>
        check.status === 'failed' ? { ...check, at: 600, steps } : check,
      ),
    },
  },
]

const filler = Array.from({ length: 40 }, (_, index) => `// filler ${index + 1}`)
const main = ['const seen = new Set()', ...filler, 'seen.add(message)', 'try { check() } catch {}']

/** Every delivery of a value runs lines 42 and 43, and forwards from the imported file. */
const codeSteps = trace.events.flatMap((event): CodeStep[] => {
  if (event.kind !== 'deliver') return []
  const value = sends.find(({ message }) => message === event.message)?.body.message
  if (value === undefined) return []
  const isNew = trace.events.some(({ kind, cause }) => kind === 'learn' && cause === event.id)
  const size = value === 42 ? 1 : 2
  const forward = { file: helperFile, line: 2 }
  const forwarded = sends.filter(({ cause, body }) => cause === event.id && body.message === value)
  return [
    {
      node: event.dest,
      at: event.at,
      activity: 'the handler of "broadcast"',
      eventId: event.id,
      lines: [
        { file: mainFile, line: 42, count: 1 },
        { file: mainFile, line: 43, count: 1 },
        ...(isNew ? [{ ...forward, count: forwarded.length }] : []),
      ],
      sends: forwarded.map(({ id }) => ({ eventId: id, line: forward })),
      changes: isNew
        ? [
            { path: ['seen'], from: `Set(${size - 1})`, to: `Set(${size})` },
            { path: ['seen', `${value}`], to: `${value}` },
          ]
        : [],
      caught:
        event.dest === 'n3' ? [{ error: 'TypeError: no peer', line: { file: mainFile, line: 43 } }] : [],
    },
  ]
})

export const recording: CodeRecording = {
  kind: 'recorded',
  sources: {
    [mainFile]: main.join('\n'),
    [helperFile]: 'for (const peer of peers)\n  node.send(peer, body)\n',
  },
  steps: codeSteps,
}
