import type { CodeStep } from '../../../runtime/program/code-recording.ts'
import { timerLabel } from '../../../simulator/trace/event.ts'

export function isIdleTimer({ activity, changes, sends, caught }: CodeStep): boolean {
  return activity === timerLabel && changes.length + sends.length + caught.length === 0
}

/**
 * The previous or next step, or -1. Skips idle timers that repeat an earlier one with the same lines and variables,
 * except at the times in `stops`.
 */
export function findAdjacentStep(steps: CodeStep[], index: number, by: 1 | -1, stops: number[] = []): number {
  for (let next = index + by; steps[next]; next += by)
    if (stops.some((at) => at === steps[next]?.at) || !isRepeat(steps, next)) return next
  return -1
}

function isRepeat(steps: CodeStep[], index: number): boolean {
  const getLines = (step: CodeStep | undefined) => step?.lines.map(({ line }) => line).join()
  for (let other = index; ; other--) {
    const step = steps[other]
    if (step === undefined || !isIdleTimer(step)) return false
    if (other < index && getLines(step) === getLines(steps[index])) return true
  }
}
