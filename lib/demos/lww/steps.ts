import type { ConflictMode } from '../../grading/checks/versions/versions.ts'
import type { LwwDemo } from './demo.ts'
import type { RaceOutcome, RaceWrite, ReplicaChange } from './outcome.ts'
import { raceTimeline } from './race.ts'

type PerMode<T> = { [mode in ConflictMode]: T }

/** What each replica holds: the names of the values. */
export type ValuesByReplica = { [node: string]: string[] }

/** One thing that happens in the race, at a simulated millisecond, and what is held under either rule around it. */
export type RaceStep = {
  at: number
  before: PerMode<ValuesByReplica>
  after: PerMode<ValuesByReplica>
} & RaceEvent

type RaceEvent =
  /** `end`: all is told, and can be looked back on. */
  | { kind: 'begin' | 'cut' | 'heal' | 'read' | 'end' }
  | { kind: 'write'; write: PerMode<RaceWrite> }
  /** A replica comes to hold something else, though no client has written there. `news`: what it had not held. */
  | { kind: 'hear'; node: string; newValues: string[] }
  /** The write of a client that had read all siblings; there are none where the last writer wins. */
  | { kind: 'settle'; write: RaceWrite }

/** The race as a story, one step at a time, the same for both rules. */
export function buildRaceSteps({ outcomes }: LwwDemo): RaceStep[] {
  const { lww, vv } = outcomes
  const happenings: (RaceEvent & { at: number })[] = [
    { kind: 'begin', at: 0 },
    { kind: 'cut', at: raceTimeline.partitionAt },
    ...lww.writes.flatMap((write, index) => {
      const other = vv.writes[index]
      return other === undefined
        ? []
        : [{ kind: 'write' as const, at: write.takenAt, write: { lww: write, vv: other } }]
    }),
    { kind: 'heal', at: raceTimeline.healAt },
    ...hearings(outcomes),
    { kind: 'read', at: raceTimeline.settledAt },
    ...(vv.resolution === undefined
      ? []
      : [{ kind: 'settle' as const, at: vv.resolution.write.takenAt, write: vv.resolution.write }]),
    { kind: 'end', at: raceTimeline.endsAt },
  ]
  let before = heldIn(outcomes, -1)
  return happenings
    .sort((one, other) => one.at - other.at)
    .map((happening) => {
      const step: RaceStep = { ...happening, before, after: heldIn(outcomes, happening.at) }
      before = step.after
      return step
    })
}

/** Under whichever rule; what a replica came to hold by a client's write is no hearing. */
function hearings({
  lww,
  vv,
}: PerMode<RaceOutcome>): (Extract<RaceEvent, { kind: 'hear' }> & { at: number })[] {
  const place = ({ node, at }: Pick<ReplicaChange, 'node' | 'at'>) => `${node} ${at}`
  const written = new Set(
    [...lww.writes, ...vv.writes, ...(vv.resolution ? [vv.resolution.write] : [])].map(
      ({ node, takenAt: at }) => place({ node, at }),
    ),
  )
  const changes = [...lww.holdings, ...vv.holdings].filter((holding) => !written.has(place(holding)))
  return [...new Map(changes.map((change) => [place(change), change])).values()].map(({ node, at }) => {
    const news = [lww, vv].flatMap(({ holdings }) => newIn(holdings, node, at))
    return { kind: 'hear', at, node, newValues: [...new Set(news)].sort() }
  })
}

function newIn(holdings: ReplicaChange[], node: string, at: number): string[] {
  const its = holdings.filter((holding) => holding.node === node)
  const index = its.findIndex((holding) => holding.at === at)
  const had = its[index - 1]?.names ?? []
  return (its[index]?.names ?? []).filter((name) => !had.includes(name))
}

function heldIn({ lww, vv }: PerMode<RaceOutcome>, at: number): PerMode<ValuesByReplica> {
  const held = ({ settled, holdings }: RaceOutcome): ValuesByReplica =>
    Object.fromEntries(
      Object.keys(settled).map((node) => [
        node,
        holdings.findLast((holding) => holding.node === node && holding.at <= at)?.names ?? [],
      ]),
    )
  return { lww: held(lww), vv: held(vv) }
}
