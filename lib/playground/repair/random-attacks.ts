import type { Attack, AttackStep, Challenge, MoveKind } from '../../rules/grader/challenge.ts'
import { pickRandom, randInt, times, toShuffled } from '../../rules/scenarios/sampling.ts'
import { createRng, type Rng } from '../../simulator/random.ts'
import { attack } from '../challenges/attack-steps.ts'

/** Without a wait, the next step beats every message. The others fall within a hop, a round, and a typical timeout. */
const waitsMs = [0, 0, 30, 1000, 1000, 6000]

/** Attacks within a challenge's rules, for the flaws that its author didn't think of. They're the same on every call. */
export function drawAttacks(challenge: Challenge, nodes: string[], count: number): Attack[] {
  const rng = createRng(1, challenge.slug)
  return times(count, () => drawAttack(rng, challenge, nodes))
}

function drawAttack(rng: Rng, { requests, faults }: Challenge, nodes: string[]): Attack {
  // Most races need several steps at one node.
  const focus = pickRandom(rng, nodes)
  const drawNode = () => (rng() < 0.6 ? focus : pickRandom(rng, nodes))
  const victims = toShuffled(rng, nodes)
  const drawMove = (move: MoveKind): AttackStep => {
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
  const drawWait = (next: AttackStep | undefined): AttackStep[] =>
    (next?.kind === 'crash' || next?.kind === 'restart') && rng() < 0.3
      ? times(randInt(rng, 1, 3), () => attack.waitForSend(next.node))
      : [attack.wait(pickRandom(rng, waitsMs))]
  return toShuffled(rng, [...moves, ...sends]).flatMap((step, index, steps) => [
    step,
    ...drawWait(steps[index + 1]),
  ])
}
