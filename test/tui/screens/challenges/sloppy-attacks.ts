import { attack } from '../../../../lib/playground/challenges/attack-actions.ts'
import type { Attack } from '../../../../lib/rules/grader/challenge.ts'
import type { Body } from '../../../../lib/simulator/protocol/message.ts'
import { shippedChallenges } from '../../../playground/challenges/shipped.ts'

const { send, wait, crash, restart, partition, heal, skew } = attack

/** `request` sends one of the challenge's requests, by its position in the list, to each of the nodes. */
type Script = (request: (index: number, ...nodes: string[]) => Attack) => (Attack | Attack[number])[]

const all = ['n1', 'n2', 'n3']

// biome-ignore format: one line for each phase of an attack
const scripts: Record<string, Script> = {
  'no-dedup': (request) => [
    request(0, ...all), request(1, ...all),
    request(2, ...all), request(0, 'n2'),
    request(1, ...all, ...all),
  ],
  'fire-and-forget': (request) => [
    request(0, ...all),
    partition('n1'), request(0, 'n3'), request(0, 'n1', 'n1', 'n1', 'n1', 'n1', 'n1'), heal(),
    request(0, 'n2', 'n2', 'n3'),
  ],
  'always-full-state': (request) => [
    request(0, ...all), partition('n2'), request(1, 'n2'), request(4, ...all), heal(), wait(3000),
    restart('n3'), request(2, 'n1'), request(3, 'n3'), request(5, ...all),
  ],
  'premature-ack': (request) => [
    request(0, ...all), crash('n1'), request(0, 'n2', 'n3', 'n5'), wait(2000),
    request(0, 'n4'), crash('n2'),
    request(0, 'n3', 'n4', 'n5'),
  ],
  zombie: (request) => [
    wait(35_000), request(0, ...all), request(2, ...all),
    partition('n1'), request(1, 'n2'), request(2, ...all), skew('n1', 1000), wait(7000),
    request(2, ...all, ...all), heal(), request(2, ...all),
  ],
  'unwritable-key': (request) => [
    request(0, ...all),
    skew('n3', 60_000), request(0, 'n3'), request(1, ...all), request(0, 'n1', 'n2'), skew('n3', -60_000),
    request(1, ...all), request(0, ...all), request(1, ...all),
  ],
  'no-tie-breaker': (request) => [
    request(3, ...all),
    partition('n2'), request(0, 'n2'), request(3, ...all), request(2, ...all), request(0, ...all), heal(),
    request(3, ...all),
  ],
  'reused-identity': (request) => [
    request(1, 'n1', 'n3'), request(0, 'n2'), request(2, ...all),
    partition('n2'), restart('n2'), request(2, ...all), request(1, 'n2'),
    request(0, 'n1', 'n3', 'n1', 'n3'), request(2, ...all), heal(), request(1, 'n1'),
  ],
  'skipped-entry': (request) => [
    request(2, ...all),
    partition('n2'), request(1, 'n2'), request(0, 'n2'), request(2, 'n1', 'n3', 'n2'), wait(1000), heal(),
    wait(2000),
  ],
}

/** A win with irrelevant moves before, between and after those that matter, and on other nodes than in our attack. */
export function getSloppyAttack(slug: string): Attack {
  const requests = shippedChallenges.find(({ challenge }) => challenge.slug === slug)?.challenge.requests
  const request = (index: number, ...nodes: string[]) =>
    nodes.flatMap((node) => [send(node, requests?.[index] as Body), wait(300)])
  return scripts[slug]?.(request).flat() ?? []
}
