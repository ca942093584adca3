import {
  fail,
  failRequest,
  format,
  formatExcerpt,
  mean,
  memoizePerRun,
  type Run,
  step,
  subjects,
  sum,
} from '#checks'
import { gammaTail } from '#statistics'
import type { Body, EventOf, Json } from '#trace'

/** φ is 0 until the window has `minGaps` gaps between heartbeats. */
const minGaps = 5
const maxGaps = 20

/** The allowed error in φ. The absolute tolerance permits rounding to two decimals. */
const tolerance = { relative: 0.02, absolute: 0.011 }

/** The tolerance is wider because the common logistic approximation is off by 16% at φ = 8. */
const normalModel = { tolerance: { relative: 0.2, absolute: 0.05 }, maxPhi: 8, minDeviationMs: 100 }

/** With eight nodes, an entry updates about every 2.3 s if nodes gossip whole tables, and every 7 s if they don't. */
const maxUpdateIntervalMs = 4000

/** Allows 10% jitter. Assumes that no node crashes. */
export function* sendsEverySecond(run: Run) {
  const seconds = run.endsAt / 1000
  for (const node of run.nodes) {
    const sent = run.messages({ from: node, type: 'heartbeats', since: 0 })
    if (Math.abs(sent.length - seconds) <= seconds / 10) continue
    const excess = sent.length > seconds && sent.at(-1)
    const text = `${node} had sent ${format.count(sent.length, '"heartbeats" message')}.`
    yield fail({
      reason: 'wrong-heartbeat-rate',
      message: `${node} should send one table per second, or about ${seconds} in ${format.time(run.endsAt)}.`,
      expected: seconds,
      actual: sent.length,
      steps: [excess ? step.event(excess.event, text) : step.missing(run.endsAt, text, { node })],
    })
  }
}

export function* hasValidEntries(run: Run) {
  const starts = run.events('start')
  const lastSent = new Map<string, { entry: Entry; id: number }>()
  for (const { event } of run.messages({ type: 'heartbeats' })) {
    const { src, dest, body, id } = event
    const blame = (reason: string, message: string, field?: string) => {
      const excerpt = formatExcerpt(body.table, field === undefined ? undefined : { field })
      const text = `${src} sent the table ${excerpt} to ${dest}.`
      return fail({ reason, message, steps: [step.event(event, text)] })
    }
    const table = parseTable(body)
    if (!table) yield blame('malformed-table', '"table" must map node IDs to [generation, version] pairs.')
    const entry = table?.[src]
    const previous = lastSent.get(src)
    if (!entry) yield blame('own-entry-missing', `${src}'s table must include its own entry.`)
    else lastSent.set(src, { entry, id })
    if (entry && previous) {
      const [generation, version] = previous.entry
      const describeChange = () =>
        `${src}'s own entry went from ${format.value(previous.entry)} to ${format.value(entry)}.`
      const hasRestarted = starts.some(
        (start) => start.node === src && previous.id < start.id && start.id < id,
      )
      if (hasRestarted && entry[0] <= generation)
        yield blame(
          'generation-not-increased',
          `${describeChange()} The generation must increase after a restart.`,
          src,
        )
      if (!hasRestarted && entry[0] !== generation)
        yield blame(
          'generation-changed',
          `${describeChange()} The generation must not change without a restart.`,
          src,
        )
      if (!hasRestarted && entry[1] <= version)
        yield blame(
          'version-not-increased',
          `${describeChange()} The version must increase with every heartbeat.`,
          src,
        )
    }
    for (const [node, relayed] of Object.entries(table ?? {})) {
      const original = lastSent.get(node)?.entry
      if (original && compareEntries(relayed, original) <= 0) continue
      const message = `${src} sent ${format.value(relayed)} for ${node}, but ${node} hadn't sent that entry.`
      yield blame('fabricated-entry', message, node)
    }
  }
}

export const positivePhi = subjects.define('no node reported φ after receiving enough heartbeats', (run) =>
  replayReference(run).readings.some(({ expected }) => expected),
)

export function* matchesPhi(run: Run) {
  for (const reading of replayReference(run).readings) if (!isAccurate(reading)) yield failReading(reading)
}

export function* matchesNormalPhi(run: Run) {
  for (const operation of run.requests()) {
    const message = `${operation.node} should reply "suspicion_ok" to a request for the normal model.`
    if (operation.reply?.body.type !== 'suspicion_ok')
      yield failRequest(operation, { reason: 'normal-model-unsupported', message })
  }
  for (const reading of replayReference(run).readings) {
    const actual =
      typeof reading.actual === 'number' ? Math.min(reading.actual, normalModel.maxPhi) : reading.actual
    // Accept both the population and the sample standard deviation.
    const allowed = [computeNormalPhi(reading, 0), computeNormalPhi(reading, 1)]
    if (!allowed.some((expected) => isAccurate({ ...reading, actual, expected }, normalModel.tolerance)))
      yield failReading({ ...reading, expected: allowed[0] })
  }
}

function computeNormalPhi({ peerState, at, expected }: PhiReading, besselCorrection: 0 | 1) {
  if (peerState === undefined || peerState.gaps.length < minGaps) return expected
  const { gaps } = peerState
  const meanGap = mean(gaps)
  const variance = sum(gaps.map((gap) => (gap - meanGap) ** 2)) / (gaps.length - besselCorrection)
  const z = (at - peerState.at - meanGap) / Math.max(normalModel.minDeviationMs, Math.sqrt(variance))
  const tail = gammaTail(0.5, (z * z) / 2) / 2
  return Math.min(normalModel.maxPhi, -Math.log10(z > 0 ? tail : 1 - tail))
}

/** An unknown peer may be omitted or reported as 0. */
export function isAccurate({ actual, expected }: PhiReading, { relative, absolute } = tolerance): boolean {
  if (expected === undefined) return actual === undefined || actual === 0
  return typeof actual === 'number' && Math.abs(actual - expected) <= Math.max(absolute, relative * expected)
}

/** The finding's `value` selects the peer to show in the chart. */
function failReading({ node, peer, at, peerState, reply, expected, actual }: PhiReading) {
  const gaps = peerState?.gaps ?? []
  const listedGaps = gaps.map(Math.round).join(', ')
  const summary =
    gaps.length < minGaps
      ? `fewer than ${minGaps}`
      : `with a mean of ${format.time(mean(gaps))} (in ms: ${listedGaps})`
  const silenceMs = peerState ? at - peerState.at : 0
  const silence = peerState ? ` after ${format.time(silenceMs)} of silence` : ''
  const prefix = typeof actual === 'string' ? 'the string ' : ''
  const reported = typeof actual === 'number' ? format.number(actual) : prefix + format.value(actual)
  const wanted = expected === undefined ? 'omitted' : format.number(expected)
  const gapCount = format.count(gaps.length, 'gap')
  return fail({
    reason: 'wrong-phi',
    message: `At ${format.time(at)}, ${node}'s φ for ${peer} should be ${wanted}, but it reported ${reported}.`,
    value: peer,
    expected,
    actual,
    steps: [
      peerState &&
        step.event(
          peerState.delivery,
          `${node} received ${format.value(peerState.entry)} for ${peer} from ${peerState.delivery.src}. ` +
            `Its window should then have had ${gapCount} from this generation, ${summary}.`,
        ),
      step.cause(step.event(reply, `${node} reported ${reported} for ${peer}${silence}.`)),
    ],
  })
}

export const reportedPhi = subjects.define('no node reported a φ above 0', (run) =>
  replayReference(run).readings.some(({ actual }) => actual),
)

export function* suspectsByThreshold(run: Run) {
  for (const { operation, node, request, reply } of run.exchanges('suspicion')) {
    const excess = (peer: string) => Number(asRecord(reply.phi)?.[peer] ?? 0) - Number(request.threshold)
    const expected = run.nodes.filter((peer) => excess(peer) > 0)
    // A φ equal to the threshold may have been rounded down, so accept either result.
    const listed = Array.isArray(reply.suspects)
      ? reply.suspects.filter((peer) => excess(String(peer)) !== 0)
      : undefined
    const omitted = expected.find((peer) => !listed?.includes(peer))
    if (omitted === undefined && listed?.length === expected.length) continue
    yield failRequest(operation, {
      reason: 'wrong-suspects',
      replyField: 'suspects',
      message:
        `Given its own φ values and threshold ${format.value(request.threshold)}, ` +
        `${node} should suspect ${format.value(expected)}, but it reported ${format.value(reply.suspects)}.`,
      at: operation.reply?.at,
      value: omitted ?? run.nodes.find((peer) => excess(peer) < 0 && listed?.includes(peer)),
      expected,
      actual: reply.suspects,
    })
  }
}

export function* hearsFromPeers(run: Run) {
  const { updateCount } = replayReference(run)
  const intervalMs = (run.endsAt * run.nodes.length * (run.nodes.length - 1)) / updateCount
  if (intervalMs <= maxUpdateIntervalMs) return
  const outcome = updateCount === 0 ? 'none arrived' : `it took ${format.time(intervalMs)}`
  const last = run.messages().at(-1)
  yield fail({
    reason: 'updates-too-rare',
    message: `On average, a node should receive a newer entry for each peer every ${format.time(maxUpdateIntervalMs)}, but ${outcome}.`,
    steps: [last ? step.sent(last) : step.missing(run.endsAt, 'n1 sent no heartbeats.', { node: 'n1' })],
  })
}

type Entry = [generation: number, version: number]

/** Positive if `a` is newer than `b`. */
export const compareEntries = (a: Entry, b: Entry) => a[0] - b[0] || a[1] - b[1]

/** A peer's newest entry, its arrival, and the gaps between earlier updates in ms. */
type PeerState = { entry: Entry; delivery: EventOf<'deliver'>; at: number; gaps: number[] }

/** A reported φ and its expected value. `peerState` and `expected` are undefined for an unknown peer. */
export type PhiReading = {
  node: string
  peer: string
  at: number
  reply: EventOf<'send'>
  actual: Json | undefined
  peerState: PeerState | undefined
  expected: number | undefined
}

/** The parameters of the correct detector. Known mistakes are modeled by overriding them. */
export const referenceRules = {
  isNewer: (entry: Entry, stored: Entry) => compareEntries(entry, stored) > 0,
  resetsGaps: true,
  usesWallClock: false,
  divisor: Math.LN10,
}

export const replayReference = memoizePerRun((run) => replay(run, referenceRules))

/** Runs a model detector on the tables that each node received. `updateCount` totals the accepted entries. */
export function replay(run: Run, { isNewer, resetsGaps, usesWallClock, divisor }: typeof referenceRules) {
  const tables = new Map<string, Map<string, PeerState>>()
  const clockOffsets = new Map<string, number>()
  const readings: PhiReading[] = []
  let updateCount = 0
  const readClock = (node: string, at: number) => at + (clockOffsets.get(node) ?? 0)

  function mergeTable(delivery: EventOf<'deliver'>): void {
    const node = delivery.dest
    const at = readClock(node, delivery.at)
    for (const [peer, entry] of Object.entries(parseTable(run.messageOf(delivery).event.body) ?? {})) {
      const stored = tables.get(node)?.get(peer)
      if (peer === node || (stored && !isNewer(entry, stored.entry))) continue
      const isFirst = !stored || (resetsGaps && entry[0] > stored.entry[0])
      const gaps = isFirst ? [] : [...stored.gaps, at - stored.at].slice(-maxGaps)
      const newest = stored && compareEntries(stored.entry, entry) > 0 ? stored.entry : entry
      tables.get(node)?.set(peer, { entry: newest, delivery, at, gaps })
      updateCount++
    }
  }

  function addReadings(reply: EventOf<'send'>): void {
    const { src: node, at, body } = reply
    const now = readClock(node, at)
    const computePhi = ({ at, gaps }: PeerState) =>
      gaps.length < minGaps ? 0 : (now - at) / (mean(gaps) * divisor)
    for (const peer of run.nodes) {
      const peerState = tables.get(node)?.get(peer)
      const expected = peerState && computePhi(peerState)
      readings.push({ node, peer, at, reply, peerState, expected, actual: asRecord(body.phi)?.[peer] })
    }
  }

  for (const event of run.events('start', 'clock', 'deliver', 'send')) {
    if (event.kind === 'start') tables.set(event.node, new Map())
    else if (event.kind === 'clock' && usesWallClock) clockOffsets.set(event.node, event.stepMs)
    else if (event.kind === 'deliver') mergeTable(event)
    else if (event.kind === 'send' && event.body.type === 'suspicion_ok') addReadings(event)
  }
  return { readings, updateCount }
}

/** Returns undefined unless the body is a well-formed "heartbeats" message. */
function parseTable(body: Body | undefined) {
  const table = body?.type === 'heartbeats' ? asRecord(body.table) : undefined
  const isEntry = (value: Json) =>
    Array.isArray(value) && value.length === 2 && value.every((part) => typeof part === 'number')
  return table && Object.values(table).every(isEntry) ? (table as Record<string, Entry>) : undefined
}

const asRecord = (value: Json | undefined) =>
  typeof value === 'object' && value !== null && !Array.isArray(value) ? value : undefined
