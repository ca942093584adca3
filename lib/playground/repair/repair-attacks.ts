import type { Attack, AttackAction, Challenge, MoveKind } from '../../rules/grader/challenge.ts'
import { pickRandom, randInt, times, toShuffled } from '../../rules/scenarios/sampling.ts'
import { createRng, type Rng } from '../../simulator/random.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { attack, longPauses, longWaitsMs } from '../challenges/attack-actions.ts'
import { canPauseCluster } from '../play/cluster-pause.ts'
import type { Repair } from './open-repair.ts'

const randomAttacks = 150

/** Without a wait, the next action beats every message. The others fall within a hop, a round, and a typical timeout. */
const waitsMs = [0, 0, 30, 1000, 1000, 6000]

/** The author's attacks, and then others for the flaws that they didn't think of. They're the same on every call. */
export function listRepairAttacks(spec: Repair['spec'], start: Plan): Attack[] {
  const { nodes } = start
  const delays = canPauseCluster(start) ? longPauses : [[attack.wait(Math.max(...longWaitsMs))]]
  const rng = createRng(1, spec.slug)
  const originals = spec.attacks(nodes)
  return [
    ...originals,
    ...spec.repair.attacks(nodes),
    ...times(randomAttacks, () => drawAttack(rng, spec, nodes)),
    // A fix may hold only until some timeout, which any action could have started.
    ...delays.flatMap((delay) =>
      originals.flatMap((actions) => actions.map((_, index) => actions.toSpliced(index + 1, 0, ...delay))),
    ),
  ]
}

function drawAttack(rng: Rng, { requests, faults }: Challenge, nodes: string[]): Attack {
  // Most races need several actions at one node.
  const focus = pickRandom(rng, nodes)
  const drawNode = () => (rng() < 0.6 ? focus : pickRandom(rng, nodes))
  const victims = toShuffled(rng, nodes)
  const drawMove = (move: MoveKind): AttackAction => {
    switch (move) {
      case 'crash':
        return attack.crash(victims.pop() ?? focus)
      case 'restart':
        return attack.restart(drawNode())
      case 'partition':
        return attack.partition(pickRandom(rng, nodes))
      case 'drop':
        return attack.drop()
      case 'skew':
        return attack.skew(drawNode(), pickRandom(rng, [-60_000, 60_000]))
    }
  }
  const moves = (Object.entries(faults) as [MoveKind, number][]).flatMap(([move, limit]) =>
    times(limit, () => drawMove(move)),
  )
  const sends = times(randInt(rng, 2, 4), () => attack.send(drawNode(), pickRandom(rng, requests)))
  // Fixed waits miss a narrow window, so some crashes are aimed at one of the node's own sends.
  const drawWait = (next: AttackAction | undefined): AttackAction[] => {
    const stopsNode = next?.kind === 'crash' || next?.kind === 'restart'
    if (stopsNode && rng() < 0.3) return times(randInt(rng, 1, 3), () => attack.waitForSend(next.node))
    return [attack.wait(pickRandom(rng, waitsMs))]
  }
  const heals = faults.partition && rng() < 0.5 ? [attack.heal()] : []
  return toShuffled(rng, [...moves, ...heals, ...sends]).flatMap((action, index, actions) => [
    // As in the playground, one partition ends before the next begins.
    ...(action.kind === 'partition' ? [attack.heal()] : []),
    action,
    ...drawWait(actions[index + 1]),
  ])
}
