import path from 'node:path'
import { protocolViolation } from '../../simulator/protocol/parse-line.ts'
import { type CapName, type RunEnd, unhandledRejectionLabel } from '../../simulator/trace/event.ts'
import type { Verdict } from './report.ts'

/** What a run's end says about the program, when it was the program that ended it. */
export type ExitReason = { verdict: Verdict; problem: string } | undefined

/** `file` is the learner's file, named where no line is known. */
export function getExitReason(end: RunEnd, file: string): ExitReason {
  const name = path.basename(file)
  switch (end.kind) {
    case 'finished':
      return undefined
    case 'no-program':
      return { verdict: 'build-error', problem: `${name} ${end.detail}.` }
    case 'threw':
      return {
        verdict: 'threw',
        problem: `${where(end.stack, name)}: ${end.error.replace(/\.$/, '')}. ${uncaught(end)}`,
      }
    case 'stuck':
      return {
        verdict: 'stuck',
        problem: `${where(end.stack, name)}: the program did not come back for 2 seconds of real time, ${inStep(end)}. Look for a loop that never ends.${name.endsWith('.go') ? busyGoroutine : ''}`,
      }
    case 'out-of-memory':
      return {
        verdict: 'out-of-memory',
        problem: `${where(end.stack, name)}: the program used more than the ${end.limitMb} MB of memory that a run may have${end.node === '' ? '' : `, ${inStep(end)}`}. Look for a list that only ever grows.`,
      }
    case 'capped':
      return {
        verdict: 'budget-exceeded',
        problem: `${where(end.stack, name)}: ${capText(end.cap, end.limit)}, ${end.node === '' ? `at ${end.at} ms` : inStep(end)}.`,
      }
  }
}

/** The same problem where the clock was real. There every turn of a process is a timer, and start-up is time 0. */
export function rewordForRealTime(problem: string): string {
  return problem
    .replace(', in a timer on ', ', on ')
    .replace(' That was at 0 ms of simulated time.', '')
    .replace(/ of simulated time\.$/, ' of the run.')
}

const busyGoroutine =
  ' In the simulation, a goroutine that polls without ever waiting holds up all others: add a time.Sleep, or build the program and name the binary with --bin.'

function where(stack: string, name: string): string {
  const [innermost] = stack.split('\n')
  // Either "name (file:line:column)" or the place alone; a file's name may hold spaces and brackets, too.
  const [, named, bare] = /^(?:[^(]*\((.+:\d+:\d+)\)|(.+:\d+:\d+))$/.exec(innermost ?? '') ?? []
  return named ?? bare ?? name
}

function uncaught(end: { node: string; at: number; while: string }): string {
  if (end.while === protocolViolation) return `That was at ${end.at} ms of simulated time.`
  if (end.while !== unhandledRejectionLabel) return `It was thrown ${inStep(end)} and nothing caught it.`
  return `It was thrown on ${end.node} in a promise that nothing waited for: await it, or catch what it may throw.`
}

function inStep({ node, at, while: during }: { node: string; at: number; while: string }): string {
  const on = node === '' ? '' : ` on ${node}`
  if (during === 'starting') return `while starting${on}`
  return during === unhandledRejectionLabel
    ? `in ${during}${on}`
    : `in ${during}${on} at ${at} ms of simulated time`
}

function capText(cap: CapName, limit: number): string {
  const most = limit.toLocaleString('en-US')
  switch (cap) {
    case 'messages':
      return `a message storm: more than ${most} messages were sent in one run`
    case 'repeats':
      return 'a message storm stalled the simulated clock'
    case 'events':
      return `a storm of timers and messages: more than ${most} things happened in one run`
    case 'timers':
      return `a timer storm: more than ${most} timers were waiting on one node`
    case 'bytes':
      return `more than ${most} bytes were sent in one run`
    case 'message-bytes':
      return `a message of more than ${most} bytes`
    case 'log-lines':
      return `more than ${most} lines were logged in one run`
  }
}
