import { describe, expect, it } from 'vitest'
import { getExitReason } from '../../lib/report/exit-reason.ts'
import {
  type CapName,
  getHandlerLabel,
  type RunEnd,
  startupLabel,
  timerLabel,
} from '../../lib/simulator/trace/event.ts'

const file = '/home/ada/workspace/1-basic-broadcast.ts'
const location = { file: 'helper.ts', line: 12, column: 7 }
const exit = { at: 110, node: 'n2', while: getHandlerLabel('broadcast'), stack: '', location }
const unattributed = { at: 70, node: '', while: '', stack: '' }
const exitDetails = ['helper.ts:12:7', '"broadcast"', 'n2', '110 ms']

function expectReason(end: RunEnd, verdict: string, details: string[]): void {
  const reason = getExitReason(end, file)
  expect(reason?.verdict).toBe(verdict)
  for (const detail of details) expect(reason?.fatalError).toContain(detail)
}

describe('getExitReason', () => {
  it('returns undefined for a run that finished', () => {
    expect(getExitReason({ kind: 'finished', at: 900 }, file)).toBeUndefined()
  })

  it.each<[RunEnd, string, string[]]>([
    [{ kind: 'no-program', at: 0, detail: 'has no export' }, 'build-error', ['broadcast.ts has no export']],
    [{ kind: 'threw', ...exit, error: 'No handler for {"body":{"in_reply_to":0}}' }, 'threw', ['`RPC`']],
    [{ kind: 'threw', ...exit, error: 'TypeError: oops' }, 'threw', [...exitDetails, 'TypeError: oops']],
    [{ kind: 'stuck', ...exit }, 'stuck', exitDetails],
    [{ kind: 'out-of-memory', ...exit, limitMb: 256 }, 'out-of-memory', [...exitDetails, '256 MB']],
  ])('reports the verdict and details for $kind', expectReason)

  it.each<CapName>(['messages', 'events', 'timers', 'bytes', 'message-bytes', 'log-lines', 'log-loop'])(
    'reports the limit of the %s cap',
    (cap) => {
      expectReason({ kind: 'capped', ...exit, cap, limit: 50_000 }, 'budget-exceeded', [
        ...exitDetails,
        '50,000',
      ])
    },
  )

  it.each<[RunEnd, string, string]>([
    [{ kind: 'out-of-memory', ...unattributed, limitMb: 128 }, 'out-of-memory', '128 MB'],
    [{ kind: 'capped', ...unattributed, cap: 'events', limit: 400 }, 'budget-exceeded', '70 ms'],
  ])('falls back to the file name for $kind without a location', (end, verdict, detail) => {
    expectReason(end, verdict, ['1-basic-broadcast.ts: ', detail])
  })

  it.each(['my first try.ts', 'program (1).ts'])('reports a location in %j', (name) => {
    expectReason({ kind: 'stuck', ...exit, location: { ...location, file: name } }, 'stuck', [`${name}:12:7`])
  })

  it('omits the time for an error during startup', () => {
    const end: RunEnd = { kind: 'threw', ...exit, while: startupLabel, error: 'oops' }
    expectReason(end, 'threw', ['oops', 'n2'])
    expect(getExitReason(end, file)?.fatalError).not.toContain('110')
  })

  it('mentions neither simulated time nor timers for a real-time run', () => {
    const end: RunEnd = { kind: 'capped', ...exit, cap: 'messages', limit: 9, while: timerLabel }
    const fatalError = getExitReason(end, file, { isRealTime: true })?.fatalError
    expect(fatalError).toMatch(/n2.*110 ms/)
    expect(fatalError).not.toMatch(/simulated|timer/)
  })
})
