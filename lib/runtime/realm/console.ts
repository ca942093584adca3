import type { InspectOptions } from 'node:util'
import { formatTable } from './console-table.ts'
import { getStack } from './errors.ts'
import { formatParts, type Inspector } from './inspector.ts'

/** Takes a function, so that text that would be discarded is never formatted. */
export type ConsoleStream = (render: () => string) => void

export type ConsoleHost = {
  stdout: ConsoleStream
  stderr: ConsoleStream
  getInspector(): Inspector
  uptime(): number
}

export type NodeConsole = ReturnType<typeof createConsole>

const { create } = Object

/** Node's `console` for one node incarnation. Node's own is a host object, which must not enter a realm. */
export function createConsole({ stdout, stderr, getInspector, uptime }: ConsoleHost) {
  let indent = ''
  const counts: { [label: string]: number | undefined } = create(null)
  const startTimes: { [label: string]: number | undefined } = create(null)
  const format = (parts: unknown[]) => formatParts(parts, getInspector)
  const print = (stream: ConsoleStream, render: () => string) =>
    stream(() => {
      try {
        return indent === '' ? render() : indent + render().replaceAll('\n', `\n${indent}`)
      } catch {
        // Adding a log statement must never change a verdict.
        return '(unprintable value)'
      }
    })
  const log = (...parts: unknown[]) => print(stdout, () => format(parts))
  const error = (...parts: unknown[]) => print(stderr, () => format(parts))
  const group = (...parts: unknown[]) => {
    if (parts.length > 0) log(...parts)
    indent += '  '
  }
  const timeLog = (label = 'default', ...parts: unknown[]) => {
    const start = startTimes[label]
    if (start === undefined) error(`Warning: No such label '${label}'`)
    else log('%s: %s', label, formatDuration(uptime() - start), ...parts)
  }
  return {
    log,
    info: log,
    debug: log,
    dirxml: log,
    error,
    warn: error,
    group,
    groupCollapsed: group,
    groupEnd() {
      indent = indent.slice(2)
    },
    dir: (value: unknown, options?: InspectOptions) =>
      print(stdout, () => getInspector().inspect(value, { customInspect: false, ...options })),
    table: (data: unknown, properties?: string[]) =>
      print(stdout, () =>
        typeof data === 'object' && data !== null
          ? formatTable(data, properties, getInspector())
          : format([data]),
      ),
    trace: (...parts: unknown[]) =>
      print(stderr, () => {
        const frames = getStack(new Error()).replace(/^.*/, '')
        return `Trace${parts.length > 0 ? `: ${format(parts)}` : ''}${frames}`
      }),
    assert(condition?: unknown, ...parts: unknown[]) {
      if (condition) return
      if (typeof parts[0] === 'string') error(`Assertion failed: ${parts[0]}`, ...parts.slice(1))
      else error('Assertion failed', ...parts)
    },
    // Counting while printing leaves out the observer's reads, whose logs are discarded.
    count: (label = 'default') =>
      print(stdout, () => {
        counts[label] = (counts[label] ?? 0) + 1
        return `${label}: ${counts[label]}`
      }),
    countReset(label = 'default') {
      if (counts[label] === undefined) error(`Warning: Count for '${label}' does not exist`)
      counts[label] = undefined
    },
    time(label = 'default') {
      if (startTimes[label] !== undefined) error(`Warning: Label '${label}' already exists`)
      startTimes[label] ??= uptime()
    },
    timeLog,
    timeEnd(label = 'default') {
      timeLog(label)
      startTimes[label] = undefined
    },
    // These need a terminal or a debugger, so they do nothing in Node.js either.
    clear() {},
    profile() {},
    profileEnd() {},
    timeStamp() {},
  }
}

function formatDuration(ms: number): string {
  if (ms < 1000) return `${Number(ms.toFixed(3))}ms`
  if (ms < 60_000) return `${(ms / 1000).toFixed(3)}s`
  const hours = Math.floor(ms / 3_600_000)
  const minutes = `${Math.floor(ms / 60_000) % 60}`
  const seconds = ((ms % 60_000) / 1000).toFixed(3).padStart(6, '0')
  return hours === 0
    ? `${minutes}:${seconds} (m:ss.mmm)`
    : `${hours}:${minutes.padStart(2, '0')}:${seconds} (h:mm:ss.mmm)`
}
