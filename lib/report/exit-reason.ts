import path from 'node:path'
import { formatTimeClause } from '../common/format.ts'
import { sanitizeLog } from '../common/sanitize.ts'
import { formatLocation } from '../runtime/program/source-location.ts'
import { explainUnsupportedEnd } from '../runtime/program/unsupported.ts'
import { goStuckAfterMs } from '../runtime/sandbox/limits.ts'
import { isProtocolViolation } from '../simulator/protocol/parse-line.ts'
import {
  type AbnormalExit,
  type CapName,
  type RunEnd,
  startupLabel,
  timerLabel,
  unhandledRejectionLabel,
} from '../simulator/trace/event.ts'
import { explainDataRace } from './data-race.ts'
import type { FatalError } from './report.ts'

/**
 * Why a run ended early, or undefined if it finished normally. `file` is the learner's program. The message falls back to
 * its name if there is no source location.
 */
export function getExitReason(
  end: RunEnd,
  file: string,
  { isRealTime = false, isStorm = false, hasLargeMessages = false } = {},
): FatalError | undefined {
  if (end.kind === 'finished') return undefined
  if (end.kind === 'data-race') return explainDataRace(end.race, file)
  const name = path.basename(file)
  if (end.kind === 'no-program') return { verdict: 'build-error', fatalError: `${name} ${end.detail}.` }
  const location = end.location ? formatLocation(end.location) : name
  const unsupported = isRealTime ? undefined : explainUnsupportedEnd(end)
  if (unsupported !== undefined)
    return {
      verdict: 'threw',
      fatalError: `${location}: ${unsupported.message}.`,
      isUnsupported: true,
      ...(unsupported.runtime && { needsRuntime: unsupported.runtime }),
    }
  const activity = describeActivity(end, isRealTime)
  switch (end.kind) {
    case 'threw': {
      const error = sanitizeLog(end.error).replace(/\.$/, '')
      const description = `${location}: ${error}. ${describeThrow(end, isRealTime)}`.trimEnd()
      return { verdict: 'threw', fatalError: description + getErrorHint(end.error) }
    }
    case 'stuck': {
      if (end.goFunctions) return explainGoLoop(end.goFunctions, name, activity)
      const advice = hasLargeMessages ? slowHandlerAdvice : 'Look for an infinite loop.'
      return {
        verdict: 'stuck',
        fatalError: `${location}: the program was unresponsive for 2 seconds of real time, ${activity}. ${advice}`,
      }
    }
    case 'out-of-memory': {
      const activityClause = end.node === '' ? '' : `, ${activity}`
      return {
        verdict: 'out-of-memory',
        fatalError:
          `${location}: the program exceeded the ${end.limitMb} MB memory limit${activityClause}. ` +
          'Look for a collection that grows without bound.',
      }
    }
    case 'capped': {
      if (isRealTime && end.cap === 'repeats')
        return {
          verdict: 'budget-exceeded',
          fatalError: `${location}: the nodes caused a message storm.`,
          isStorm: true,
        }
      const stormPrefix = isStorm ? 'a message storm: ' : ''
      const isActivityUnknown = end.node === '' || end.while === ''
      const when = isActivityUnknown ? formatTimeClause(end.at, `at ${end.at} ms`) : activity
      return {
        verdict: 'budget-exceeded',
        fatalError: `${location}: ${stormPrefix}${describeCap(end.cap, end.limit)}, ${when}.`,
        ...(isStorm && { isStorm }),
      }
    }
  }
}

function getErrorHint(error: string): string {
  if (error.startsWith('NodeError:')) return failedRpcHint
  // The simulator reports these as unsupported, so they come from a real Node.js process.
  if (/ReferenceError: Bun is not defined|TypeError: console is not async iterable/.test(error))
    return ' Node.js lacks this part of Bun. Use `--bin bun <file>`.'
  if (error.includes('ReferenceError: Deno is not defined'))
    return ' Node.js lacks this part of Deno. Use `--bin deno run <file>`.'
  return /No handler for .*"in_reply_to":0\b/.test(error) ? unexpectedReplyHint : ''
}

const failedRpcHint =
  ' To handle a failed `rpc`, `await` it inside a `try`/`catch`, along with the code that uses the reply.'

/** Maelstrom's Go library replies even to a message from `Send`, and exits when such a reply arrives. */
const unexpectedReplyHint =
  ' A peer replied to a message that has no `msg_id`. ' +
  'Use `RPC` instead of `Send`, or reply only to messages that have a `msg_id`.'

const slowHandlerAdvice =
  'The nodes were sending large messages, so check how the work of this code grows with their size.'

function explainGoLoop(functions: string[], file: string, activity: string): FatalError {
  return {
    verdict: 'inconclusive',
    isGoLoop: true,
    fatalError:
      `${file}: ${functions.join(', called from ') || 'a goroutine'}${functions.length > 1 ? ',' : ''} ` +
      `ran for ${goStuckAfterMs / 1000} seconds without blocking, ${activity}. Go would preempt it, but the simulator can't. ` +
      'If it waits for another goroutine, a message or the clock, the program may be correct, and `--real` can judge it. ' +
      'Otherwise, look for a loop whose condition never changes.',
  }
}

function describeThrow(end: AbnormalExit, isRealTime: boolean): string {
  // A real process that fails to start has no meaningful timestamp.
  if (isProtocolViolation(end.while))
    return isRealTime && end.at === 0 ? '' : `That was ${describeTime(end.at, isRealTime)}.`
  const onNode = end.node === '' ? '' : `on ${end.node} `
  if (end.while === unhandledRejectionLabel)
    return `It was thrown ${onNode}in ${end.while}, and noticed when the run ended.`
  return `The program failed ${describeActivity(end, isRealTime)}.`
}

function describeActivity({ node, at, while: label }: AbnormalExit, isRealTime: boolean): string {
  const onNode = node === '' ? '' : ` on ${node}`
  if (label === startupLabel) return `while starting${onNode}`
  if (label === unhandledRejectionLabel) return `in ${label}${onNode}`
  const time = describeTime(at, isRealTime)
  // A real process's output always enters the simulator through a timer, so that label would mislead.
  return isRealTime && label === timerLabel ? `on ${node} ${time}` : `in ${label}${onNode} ${time}`
}

function describeTime(ms: number, isRealTime: boolean): string {
  return formatTimeClause(ms, `at ${ms} ms of ${isRealTime ? 'the run' : 'simulated time'}`)
}

function describeCap(cap: CapName, limit: number): string {
  const max = limit.toLocaleString('en-US')
  switch (cap) {
    case 'messages':
      return `more than ${max} messages were sent in one run`
    case 'repeats':
      return 'a message storm stalled the simulated clock'
    case 'send-loop':
      return 'a node kept sending messages in a loop'
    case 'trace-size':
      return `the trace exceeded its memory limit of ${max} MB`
    case 'events':
      return `more than ${max} timers and messages were handled in one run`
    case 'timers':
      return `a timer storm: more than ${max} timers were pending on one node`
    case 'bytes':
      return `more than ${max} bytes were sent in one run`
    case 'message-bytes':
      return `a message of more than ${max} bytes`
    case 'work':
      return 'the run was abandoned'
    case 'step-time':
      return `a handler ran for more than ${max} ms of real time`
    case 'log-loop':
      return `one handler logged more than ${max} lines`
    case 'log-lines':
      return `more than ${max} lines were logged in one run`
    case 'realms':
      return `the program modifies \`globalThis\` or a built-in, which the sandbox supports on at most ${max} nodes`
  }
}
