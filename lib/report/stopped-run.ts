// The wording for a run that heavy traffic or an earlier violation kept from finishing.

import {
  formatBytes,
  formatDuration,
  formatNumber,
  formatTime,
  formatTimeClause,
  formatValue,
  pluralize,
} from '../common/format.ts'
import { describeTraffic, isHeavyTraffic } from '../rules/checks/network/heavy-traffic.ts'
import type { Run } from '../rules/checks/run.ts'
import { formatLocation } from '../runtime/program/source-location.ts'
import { getStuckAfterMs } from '../runtime/sandbox/limits.ts'
import { isGoLoop, type RunEnd } from '../simulator/trace/event.ts'
import { findGrowth, type Growth } from './growth.ts'

/** For a run that is the reason for having no verdict. */
export function explainInconclusiveRun(run: Run): { fatalError: string; growth?: Growth } {
  const { end } = run.trace
  const growth = findGrowth(run)
  const sentences = [
    `No failure had been found when the ${describeRun(run)} ` +
      `reached the simulator's limit of ${formatLimit(end)}, ${describeStopTime(run)}.`,
    describeOversizedSend(end),
    ...(growth ? [describeGrowth(growth)] : [describeTraffic(run), getAdvice(end)]),
  ]
  return { fatalError: sentences.filter(Boolean).join(' '), ...(growth && { growth }) }
}

function describeOversizedSend(end: RunEnd): string {
  if (end.kind !== 'capped' || end.cap !== 'message-bytes') return ''
  return `${end.node} tried to send that message${end.location ? ` at ${formatLocation(end.location)}` : ''}.`
}

function describeGrowth({ type, field, samples }: Growth): string {
  const size = formatBytes(samples.at(-1)?.bytes ?? 0)
  return `In earlier ${formatValue(type)} messages, the field ${field} had grown to ${size}.`
}

function getAdvice(end: RunEnd): string {
  if (end.kind !== 'capped') return 'Look for a collection that grows without bound.'
  // The trace doesn't have the oversized message, so we don't know what's wrong with it.
  if (end.cap === 'message-bytes') return ''
  if (end.cap === 'messages') return 'Send fewer messages, so that the run can finish.'
  if (end.cap === 'log-lines') return 'Log less, so that the run can finish.'
  if (end.cap === 'events' || end.cap === 'timers')
    return 'Use fewer timers and messages, so that the run can finish.'
  return 'Send fewer or smaller messages, so that the run can finish.'
}

/** For a run in a report that has a verdict anyway. */
export function describeStoppedRun(run: Run): string {
  const { end } = run.trace
  const traffic = isHeavyTraffic(run) ? ` ${describeTraffic(run)}` : ''
  return `The ${describeRun(run)} was stopped ${describeStopTime(run)}, after ${formatLimit(end)}.${traffic}`
}

const describeStopTime = ({ trace: { plan, end } }: Run) =>
  formatTimeClause(end.at, `at ${formatTime(end.at)} of ${formatTime(plan.until)}`)

const describeRun = ({ plan }: Run) => `${plan.scenario} run (${pluralize(plan.nodes.length, 'node')})`

function formatLimit(end: RunEnd): string {
  if (end.kind === 'out-of-memory') return `${end.limitMb} MB of memory`
  if (end.kind !== 'capped')
    return `${formatDuration(getStuckAfterMs(isGoLoop(end)))} of CPU time in one handler`
  const { cap, limit } = end
  switch (cap) {
    case 'messages':
      return pluralize(limit, 'message')
    case 'bytes':
      // The simulator estimates sizes. In a typical message, it counts fewer bytes than the JSON has.
      return `about ${formatBytes(limit)} of messages`
    case 'message-bytes':
      return `about ${formatBytes(limit)} in one message`
    case 'events':
    case 'work':
    case 'repeats':
    case 'send-loop':
      return `${formatNumber(limit)} timers and deliveries`
    case 'timers':
      return `${formatNumber(limit)} pending timers on one node`
    case 'log-loop':
    case 'log-lines':
      return `${formatNumber(limit)} log lines`
    case 'trace-size':
      return `${limit} MB of trace`
    case 'realms':
      return `${pluralize(limit, 'node')} with globals of their own`
    case 'step-time':
      return `${formatDuration(limit)} of CPU time in one handler`
  }
}
