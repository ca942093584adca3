import { describe, expect, it } from 'vitest'
import { attack } from '../../../../lib/playground/challenges/attack-actions.ts'
import { shippedChallenges } from '../../../playground/challenges/shipped.ts'
import { openWin } from './first-screen.ts'
import { getSloppyAttack } from './sloppy-attacks.ts'

/** The event that causes each failure, under our attack and a sloppy one, and code that took part in it. */
const causes: Record<string, { ours: RegExp; sloppy: RegExp; code: RegExp }> = {
  // Three hops of 20 ms bring the value back to its origin.
  'no-dedup': {
    ours: /3\.061 s.*broadcast 1.*\n.*n1 sent n\d the same message again/,
    sloppy: /broadcast 4.*\n.*n2 sent n\d the same message again/,
    code: /forward\(message/,
  },
  'fire-and-forget': {
    ours: /2\.021 s.*broadcast 1 .*partitioned/,
    sloppy: /broadcast 4 .*partitioned/,
    code: /node\.send\(neighbor/,
  },
  // Three or four values of 350 bytes.
  'always-full-state': {
    ours: /digest_sync .*\n.*sent 1\.1\d* kB to n\d, which already had/,
    sloppy: /digest_sync .*\n.*sent 1\.[45]\d* kB to n\d, which already had/,
    code: /remote_messages/,
  },
  'premature-ack': {
    ours: /broadcast_ack 1.*\n.*n1 acked 1 to n3 before n4 and n5/,
    sloppy: /broadcast_ack 7.*\n.*n2 acked 7 to n4 before n3/,
    code: /void forward/,
  },
  // The first round that is more than 5 s after the remove.
  zombie: {
    ours: /8\.200 s.*n1 stopped sending its tombstone/,
    sloppy: /44\.00 s.*n2 stopped sending its tombstone/,
    code: /tombstones\.delete/,
  },
  'unwritable-key': {
    ours: /"x" = 1 to n1, whose clock was 60 s ahead/,
    sloppy: /"x" = 4 to n3, whose.*60 s ahead/s,
    code: /handles \w*write from.*(node\.now\(\)|compare\(entry)/s,
  },
  'no-tie-breaker': {
    ours: /at n1.*\n +had +"red" +100\n +received +"blue" +100/,
    sloppy: /at n2.*\n +had +"red" +100\n +received +"blue" +100/,
    code: /entry\.ts > current\.ts/,
  },
  'reused-identity': {
    ours: /added 3 at n1, which had.*add of 10/s,
    sloppy: /added 3 at n2, which had.*add of 10/s,
    code: /counter\[node\.id\]|Math\.max/,
  },
  'skipped-entry': {
    ours: /n1 sent 1 of its later writes, but not "y"/,
    sloppy: /sent 1 of (its|n2's) later writes, but not "x"/,
    code: /handles pull.*function buildDelta/s,
  },
}

const withBuggyProgram = shippedChallenges.flatMap(({ challenge }) => (challenge.program ? challenge : []))

describe.each(withBuggyProgram)('the first screen after a win of $slug', ({ slug }) => {
  it.each(['ours', 'sloppy'] as const)('shows the cause and its code (%s)', async (kind) => {
    const { screen } = await openWin(slug, kind === 'sloppy' ? getSloppyAttack(slug) : undefined)
    for (const part of [kind, 'code'] as const)
      expect(screen).toMatch(causes[slug]?.[part] ?? 'an entry in `causes`')
  })
})

it('scrolls from the handler to the line that skips an entry', async () => {
  const { press } = await openWin('skipped-entry')
  expect((await press('z')) + (await press('page-down'))).toMatch(/headerBytes\).*continue/s)
})

it('shows the stale gossip that a restarted node gets', async () => {
  const { send, wait, restart } = attack
  const add = (delta: number) => send('n1', { type: 'add', delta })
  const { screen } = await openWin('reused-identity', [add(10), wait(505), restart('n1'), add(3)])
  expect(screen).toMatch(/increments=\{\}.*\n.*n3 sent this message before it had counted the add of 10/)
})

it('shows a purge that a clock jump causes before the tombstone is ever sent', async () => {
  const { send, wait, skew } = attack
  const update = (type: string) => send('n1', { type, element: 'milk' })
  const { screen } = await openWin('zombie', [
    update('add'),
    wait(1000),
    update('remove'),
    skew('n1', 60_000),
  ])
  expect(screen).toMatch(/3\.200 s.*n1 gossiped without its tombstone/)
})

it('moves between events, without recording the win again', async () => {
  const { press, getWhy, recordWin } = await openWin('premature-ack')
  await press('up')
  expect(getWhy()?.selected).toBe(Number(getWhy()?.explanation.opensOn) - 1)
  expect(recordWin).toHaveBeenCalledOnce()
})

it("shows the lost message but not our solution's code, in an unsolved task", async () => {
  const { getWhy } = await openWin('split-tree')
  expect(getWhy()?.explanation.events.filter(({ calls }) => calls)).toEqual([])
  expect(getWhy()?.explanation.events.flatMap(({ arrow }) => arrow ?? [])).toMatchObject([
    { from: 'n1', to: 'n2', outcome: 'dropped' },
  ])
})
