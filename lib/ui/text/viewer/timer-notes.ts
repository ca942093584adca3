import { formatExactTime, formatTime } from '../../../common/format.ts'
import type { CodeLine, CodeStep } from '../../../runtime/program/code-recording.ts'
import { type CodeTimer, listTimers } from '../../models/code/timers.ts'

/** What `step` did to the program's own timers. `steps` are all of its node's steps. */
export function describeTimers(steps: CodeStep[], step: CodeStep) {
  const notes: { line: CodeLine | undefined; text: string }[] = []
  for (const timer of listTimers(steps)) {
    const { line, setBy, canceled } = timer
    if (line === undefined) continue
    if (setBy === step) notes.push({ line, text: describeNewTimer(timer) })
    if (canceled?.step !== step) continue
    const place = line.file === canceled.line?.file ? ` on line ${line.line}` : ''
    notes.push({
      line: canceled.line,
      text: `canceled the timer set${place} at ${formatExactTime(setBy.at)}`,
    })
  }
  return notes
}

function describeNewTimer({ delayMs, firings, canceled }: CodeTimer): string {
  if (firings.length > 1) return `timer set for every ${formatTime(delayMs)}`
  const text = `timer set for ${formatTime(delayMs)} later`
  if (firings.length === 1) return text
  return canceled
    ? `${text} (canceled at ${formatExactTime(canceled.step.at)})`
    : `${text} (didn't fire in this run)`
}
