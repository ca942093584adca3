import {
  type Finding,
  findIdleIntervals,
  findRoundsByTrigger,
  findSettingsPeriods,
  findTimerRounds,
  formatTime,
  type GossipSettings,
  holds,
  type IdleInterval,
  type Run,
  type SettingsPeriod,
} from '#checks'

/** How far from the interval the gap between two rounds may be, as a share of it. */
export const tolerance = 0.1

/** So long after all nodes know all, nothing is left that could call for more than the rounds. */
const calmAfterMs = 1000

/** The times in which the rounds are all that a node has to send. */
export function calmTimes(run: Run): IdleInterval[] {
  return findIdleIntervals(run, calmAfterMs)
}

/**
 * Every node makes a round each interval, from its start on: two of its rounds are at most 1.1 intervals apart, rounds
 * that a client asked for between them or not, and the first comes that soon after the start or a `configure`. While
 * nobody lacks anything they are no less than 0.9 intervals apart: before, a node may push what is new besides.
 */
export function keepsRhythm(run: Run, defaults: GossipSettings, type: string): Finding {
  const made = findRoundsByTrigger(
    run,
    (occasion) => occasion.kind === 'timer' || (occasion.kind === 'client' && occasion.type !== 'broadcast'),
  )
  const timed = findTimerRounds(run)
  const calm = calmTimes(run)
  const faults = findSettingsPeriods(run, defaults).flatMap((stretch): Irregular[] => {
    const rounds = (made.get(stretch.node) ?? []).filter(
      ({ sends }) =>
        sends.some(({ event }) => event.body.type === type) && isWithin(sends[0]?.event.id ?? 0, stretch),
    )
    const own = (timed.get(stretch.node) ?? []).filter(({ sends }) =>
      isWithin(sends[0]?.event.id ?? 0, stretch),
    )
    const late = firstLate(
      stretch,
      rounds.map(({ at }) => at),
    )
    const early = firstEarly(
      stretch,
      own.map(({ at }) => at),
      calm,
    )
    return [late, early].filter((found) => found !== undefined)
  })
  const [first] = faults.sort((a, b) => a.at - b.at)
  return first === undefined ? holds : { kind: 'fails', at: first.at, message: sentence(first) }
}

type Irregular = {
  kind: 'late' | 'early'
  stretch: SettingsPeriod
  from: number
  at: number
  next: number | undefined
}

/** Whether an event lies in a stretch. What the event that begins it brings about comes after it. */
export function isWithin(id: number, { from, to }: SettingsPeriod): boolean {
  return id > from.id && id < to.id
}

function firstLate(stretch: SettingsPeriod, times: number[]): Irregular | undefined {
  const most = stretch.settings.intervalMs * (1 + tolerance)
  let from = stretch.from.at
  for (const at of [...times, stretch.to.at]) {
    if (at - from > most) {
      return { kind: 'late', stretch, from, at: from + most, next: times.includes(at) ? at : undefined }
    }
    from = at
  }
  return undefined
}

function firstEarly(stretch: SettingsPeriod, times: number[], calm: IdleInterval[]): Irregular | undefined {
  const least = stretch.settings.intervalMs * (1 - tolerance)
  for (const [index, at] of times.entries()) {
    const from = times[index - 1]
    if (from === undefined || at - from >= least) continue
    if (calm.some((idle) => from >= idle.from && at < idle.to)) {
      return { kind: 'early', stretch, from, at, next: at }
    }
  }
  return undefined
}

function sentence({ kind, stretch, from, at, next }: Irregular): string {
  const { node, settings, isInitial } = stretch
  const { intervalMs } = settings
  const rule = isInitial
    ? `Its interval is ${intervalMs} ms`
    : `Since the "configure" at ${formatTime(stretch.from.at)} its interval is ${intervalMs} ms`
  const range = `${formatTime(intervalMs * (1 - tolerance))} to ${formatTime(intervalMs * (1 + tolerance))}`
  if (kind === 'early') {
    const two =
      at === from
        ? `made two rounds at ${formatTime(at)}`
        : `made a round at ${formatTime(from)} and another at ${formatTime(at)}, ${formatTime(at - from)} later`
    return `${node} ${two}, though nobody lacked anything. ${rule}: two rounds should be ${range} apart.`
  }
  const since =
    from === stretch.from.at
      ? isInitial
        ? `${node} started at ${formatTime(from)}`
        : `${node} was told its interval at ${formatTime(from)}`
      : `${node} made a round at ${formatTime(from)}`
  const then = next === undefined ? 'none came' : `the next one came at ${formatTime(next)}`
  return `${since}. ${rule}, so ${from === stretch.from.at ? 'its next round' : 'another'} was due by ${formatTime(at)}; ${then}.`
}
