import { copyFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { assert, describe, expect, it, onTestFinished, vi } from 'vitest'
import { createServices } from '../../../../lib/cli/tui-services/services.ts'
import { loadTrack } from '../../../../lib/course/track/load.ts'
import { resolveTask } from '../../../../lib/course/track/resolve-task.ts'
import { solutionFile, solutionsFolder } from '../../../../lib/course/track/solutions.ts'
import { appendEntry } from '../../../../lib/course/workspace/journal.ts'
import { getTaskProgress, readProgress } from '../../../../lib/course/workspace/progress.ts'
import { taskFilePath } from '../../../../lib/course/workspace/workspace.ts'
import { showScreen } from '../../../../lib/tui/app/screens.ts'
import { getKeys } from '../../../../lib/tui/kit/keys/keymap.ts'
import { listMessages } from '../../../../lib/tui/screens/playground/clock.ts'
import {
  getActionsKey,
  getSelectedNode,
  getVerdict,
  hasUnsavedActions,
  isTraceCurrent,
  type PlayState,
} from '../../../../lib/tui/screens/playground/state.ts'
import { createCapturingContext } from '../../../cli/harness/context.ts'
import { runWorkbench } from '../../../cli/in-process.ts'
import { collapseWhitespace, createDirWithWorkspace } from '../../../cli/workbench.ts'
import { shippedChallenges } from '../../../playground/challenges/shipped.ts'
import { manualClock } from '../../fakes.ts'
import { renderApp } from '../../render.tsx'
import { inspect, toKeys } from '../../start-session.ts'

/**
 * What a person would press. `n2` selects a node, `send:1` and `clock:1` choose from a list, `wait:3` is in seconds, and
 * `drop:n4` waits for a message to n4. Anything else is a key.
 */
const solutions: Record<string, string> = {
  '1.1 one-left-out': 'send:0 drop:n6 drop:n6',
  '1.1 no-dedup': 'tab send:2 send:0',
  '1.2 split-tree': 'n2 x n1 send:0',
  '1.3 no-neighbors': 'n2 x n6 x n1 send:0',
  '1.4 lost-buffer': 'send:0 wait:3 n2 x',
  '1.5 split-brain': 'b enter send:0 n2 send:0 wait:4 send:1 n1 send:1',
  '1.5 fire-and-forget': 'tab b enter send:0 b send:0',
  '2.3 read-goes-back': 'send:0 wait:1 send:1 x x send:1 wait:3 send:1',
  '2.4 only-copy': 'b enter send:0 wait:4 x',
  '2.4 always-full-state': 'tab send:0 send:1 send:2',
  '3.1 one-message': 'n7 send:0 d enter',
  '3.2 lost-twice': 'send:0 drop:n3 drop:n3',
  '3.2 premature-ack': 'tab n2 x n3 send:0 right n1 x',
  '3.3 beyond-repair': 'n7 send:0 d enter x',
  '4.2 late-tombstone': 'b enter send:0 send:1 wait:4 n2 send:0',
  '4.2 zombie': 'tab send:0 wait:1 b enter send:1 wait:6',
  '4.3 older-wins': 'clock:0 b enter send:0 wait:4 n2 send:0',
  '4.3 unwritable-key': 'tab clock:0 send:0 clock:7 send:0',
  '4.3 no-tie-breaker': 'tab send:0 n2 send:2',
  '5.5 reused-identity': 'tab send:0 wait:1 x x send:1',
  '5.6 skipped-entry': 'tab send:0 send:1 send:2',
}

/** Opens a challenge from the task list, in a real workspace in which `program` has passed. */
async function openChallenge(name: string, { isScreenReader = false, program = 'solution.ts' } = {}) {
  const shipped = shippedChallenges.find((other) => other.name === name)
  assert(shipped)
  const { task, challenge } = shipped
  const cwd = await createDirWithWorkspace()
  const workspace = { folder: path.join(cwd, 'gossip-workspace') }
  copyFileSync(path.join(solutionsFolder(task), program), taskFilePath(workspace, task))
  appendEntry(workspace, { kind: 'attempt', task: task.number, at: '', verdict: 'passed', stars: 0, seed: 1 })
  const clock = manualClock()
  const { context } = createCapturingContext(cwd, { EDITOR: 'true' }, onTestFinished)
  const app = await renderApp(
    { ...createServices(context, loadTrack(), workspace), clock },
    undefined,
    isScreenReader,
  )
  const getPlay = () => inspect(app.session).play as PlayState
  const waitUntil = (isDone: () => unknown) => vi.waitUntil(isDone, { timeout: 60_000, interval: 2 })
  const settle = () => waitUntil(() => isTraceCurrent(getPlay()) && !getPlay().pendingStep)

  async function press(...keys: string[]): Promise<void> {
    for (const key of keys) {
      for (const part of toKeys(key)) app.session.press(part)
      await settle()
    }
  }
  const choose = (index: number) => press(...Array<string>(index).fill('down'), 'enter')

  async function dropMessageTo(node: string): Promise<void> {
    const findIndex = () =>
      listMessages(getPlay()).findIndex(({ dest, body }) => dest === node && 'message' in body)
    await press('d')
    while (getPlay().picker && findIndex() === -1) await press('end', 'enter')
    await choose(findIndex())
  }

  /** Resolves to the screen, once the clock has stopped. */
  async function perform(script: string): Promise<string> {
    for (const word of script.split(' ')) {
      const [command, argument = ''] = word.split(':')
      if (/^n\d$/.test(word)) while (getSelectedNode(getPlay()) !== word) await press('down')
      else if (command === 'send' || command === 'clock') {
        await press(command === 'send' ? 'enter' : '@')
        await choose(Number(argument))
      } else if (command === 'wait') await press(...Array<string>(Number(argument)).fill(':advance'))
      else if (command === 'drop') await dropMessageTo(argument)
      else await press(word)
    }
    while (getPlay().isPlaying) {
      clock.advance(400)
      await settle()
    }
    return collapseWhitespace(await app.press())
  }

  await app.press('a')
  await waitUntil(() => inspect(app.session).challenges)
  const index = inspect(app.session).challenges?.challenges.findIndex(
    ({ spec }) => spec.slug === challenge.slug,
  )
  await app.press('home', ...Array<string>(index ?? 0).fill('down'), 'enter')
  await waitUntil(getPlay)
  await settle()
  const listSolved = () => getTaskProgress(readProgress(workspace), task).challenges
  return { ...app, cwd, workspace, task, getPlay, perform, listSolved, waitUntil, clock }
}

describe.each(shippedChallenges)('$name', ({ name, challenge }) => {
  it.each([false, true])('is won at par with the keyboard (screen reader: %s)', async (isScreenReader) => {
    const { getPlay, perform, press, listSolved, session } = await openChallenge(name, { isScreenReader })
    expect(getPlay()).toMatchObject({
      isPlaying: false,
      hasTraffic: false,
      isReference: 'program' in challenge,
    })
    const opening = collapseWhitespace(await press())
    expect(opening).toContain(challenge.goal)
    expect(opening).not.toContain('Bug:')

    await perform(solutions[name] ?? '')
    expect(getVerdict(getPlay())).toBeUndefined()
    const keys = showScreen(session.state).getKeymap().bindings.flatMap(getKeys)
    expect(keys).toEqual([...new Set(keys)])

    const screen = await perform('g')
    expect(getVerdict(getPlay()), screen).toMatchObject({ kind: 'won', moves: getPlay().challenge?.par })
    expect(challenge.program ? await perform('tab') : screen).toContain(challenge.lesson)
    expect(listSolved()).toEqual([challenge.slug])
    for (const { advice } of challenge.fixes ?? []) {
      expect(screen).toContain('h show fix')
      expect(screen).not.toContain(advice)
      expect(await perform('h')).toContain(advice)
    }
  })
})

it('offers only the allowed faults, and only as many', async () => {
  const { getPlay, perform } = await openChallenge('1.2 split-tree')
  await perform('b d @ t x n2 x')
  expect(getPlay()).toMatchObject({
    hasTraffic: false,
    plan: { faults: [{ kind: 'crash', node: 'n1' }] },
    feedback: { kind: 'illegal' },
  })
})

it.each([
  ['1.4 lost-buffer', 'send:0 x', 'survived'],
  ['2.4 always-full-state', 'tab send:0 send:0 send:0', 'survived'],
  ['5.5 reused-identity', 'tab send:0 wait:1 send:1 x x send:0', 'won'],
  ['5.5 reused-identity', 'tab send:0 x x', 'survived'],
  ['5.5 reused-identity', 'tab send:0 wait:1 n2 send:1 n3 send:1 n1 x x send:0', 'won'],
])('judges %s after "%s" as %s', async (name, script, kind) => {
  const { getPlay, perform } = await openChallenge(name)
  await perform(`${script} g`)
  expect(getVerdict(getPlay())?.kind).toBe(kind)
})

it('marks the write that lost, although its timestamp was older', async () => {
  const { perform } = await openChallenge('4.3 older-wins')
  await perform(`${solutions['4.3 older-wins']} g`)
  const table = await perform('tab')
  expect(table).toMatch(/1 @162\S* 1 @162\S* ✗ 1 @162/)
  expect(table).toMatch(/n2 lost x = 2 to the older write/)
})

it("shows the goal, the moves and the win of 1.2's first challenge", async () => {
  const shipped = shippedChallenges.find(({ task }) => task.number === '1.2')
  assert(shipped)
  const { perform } = await openChallenge(shipped.name)
  const screens = [await perform('n2 x'), await perform('n1 send:0'), await perform('g')].join()
  const lines = [
    'Make a value reach at least two live nodes, and miss at least two for good.',
    '2000 · † · · · · n2 crashes',
    '2001 ◆ † · · · · broadcast 1 at n1',
    '✓ Broken in 1 move.',
  ]
  for (const line of lines) expect(screens).toContain(line)
})

it('shows a program healing, and lets the learner go on', async () => {
  const { getPlay, perform } = await openChallenge('3.2 lost-twice')
  expect(await perform('send:0 drop:n3 g')).toMatch(/n3 learns 1 from n1.*Goal not met/)
  await perform('send:0 drop:n3 drop:n3 g')
  expect(getVerdict(getPlay())).toMatchObject({ kind: 'won', moves: 3 })
})

it("plays a solution on request, which doesn't count until the learner repeats it", async () => {
  const { getPlay, perform, listSolved } = await openChallenge('1.2 split-tree')
  await perform(':show')
  expect([getVerdict(getPlay())?.kind, listSolved()]).toEqual(['won', undefined])
  await perform(':retry n2 x n1 send:0 g')
  expect(listSolved()).toEqual(['split-tree'])
})

it("says that it can't break a program, and offers our solution", async () => {
  const { getPlay, press, perform } = await openChallenge('3.1 one-message', {
    program: 'variants/subtree-acks.ts',
  })
  expect(await press()).toContain('We found no way')
  await perform('enter n7 send:0 d enter g')
  expect([getPlay().isReference, getVerdict(getPlay())?.kind]).toEqual([true, 'won'])
})

it('saves an attack that `replay` judges, and shows the win in the task list', async () => {
  const { cwd, getPlay, perform, waitUntil } = await openChallenge('1.5 fire-and-forget')
  await perform('tab b enter send:0 b send:0')
  // The announcement of the win would replace the feedback on saving.
  await waitUntil(() => getPlay().challenge?.winningActions === getActionsKey(getPlay()))
  await perform(':save')
  await waitUntil(() => getPlay().feedback?.kind === 'saved')
  const replay = (...args: string[]) => runWorkbench(['replay', 'play-1.5-1.plan.json', ...args], { cwd })
  expect(await replay()).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/meets the goal in 1 move.*partitioned.*node\.send\(neighbor/s),
  })
  const fixed = await replay('--file', 'gossip-workspace/1-naive-broadcast/5-partition-healing.ts')
  expect(fixed).toMatchObject({ code: 0, stdout: expect.stringContaining("doesn't meet the goal") })
  await perform('g')
  expect(JSON.parse((await runWorkbench(['list', '--json'], { cwd })).stdout)).toContainEqual(
    expect.objectContaining({ task: '1.5', solvedChallenges: ['fire-and-forget'] }),
  )
  expect((await runWorkbench(['list'], { cwd })).stdout).toMatch(/1\.5 .*\n?.*passed ⚑/)
})

it("stays open when the learner saves the program under attack, and says that it's outdated", async () => {
  const { press, workspace, task, session, getPlay, waitUntil } = await openChallenge('1.1 one-left-out')
  expect(await press()).not.toContain('outdated')
  writeFileSync(taskFilePath(workspace, task), 'export default () => {}')
  await waitUntil(() => getPlay().isOutdated)
  expect([inspect(session).screen, await press()]).toEqual([
    'play',
    expect.stringContaining('outdated program'),
  ])
})

it('announces and saves a win before the learner asks, so that `a` discards nothing', async () => {
  const { perform, press, getPlay, listSolved, waitUntil } = await openChallenge('4.2 zombie')
  await perform(solutions['4.2 zombie'] ?? '')
  await waitUntil(() => getPlay().challenge?.winningActions)
  expect(collapseWhitespace(await press())).toContain('Your moves meet the goal')
  expect(listSolved()).toEqual(['zombie'])
})

it('goes straight to the verdict, and asks only before discarding unsaved moves', async () => {
  const { perform, session, getPlay, waitUntil } = await openChallenge('4.3 no-tie-breaker')
  await perform('tab b enter send:2 :retry')
  expect(getPlay().picker?.kind).toBe('leave')
  await perform('esc n2 send:0 wait:1')
  await waitUntil(() => getPlay().challenge?.winningActions)
  session.press('g')
  expect([getPlay().isPlaying, hasUnsavedActions(getPlay())]).toEqual([false, false])
  await waitUntil(() => getVerdict(getPlay()))
  expect(await perform('h')).toMatch(/n2 still has "red".*at n2.*The fix:/)
  await perform('r')
  expect(hasUnsavedActions(getPlay())).toBe(false)
  for (const key of [...toKeys(':show'), 'g']) session.press(key)
  await waitUntil(() => getVerdict(getPlay()))
  expect([getPlay().challenge?.isDemo, hasUnsavedActions(getPlay())]).toEqual([true, false])
})

it('saves a win that is still being judged when the learner leaves', async () => {
  const { perform, session, listSolved, waitUntil } = await openChallenge('1.5 fire-and-forget')
  await perform('tab b enter send:0 b')
  for (const key of ['enter', 'enter', 'a', 'enter']) session.press(key)
  await waitUntil(listSolved)
  expect(listSolved()).toEqual(['fire-and-forget'])
})

it("replays the learner's attack in the debrief of the task that answers it", async () => {
  const { perform, cwd, workspace } = await openChallenge('1.2 split-tree')
  const next = resolveTask('1.3', { cwd })
  copyFileSync(solutionFile(next), taskFilePath(workspace, next))
  await perform(`${solutions['1.2 split-tree']} g`)
  const { stdout } = await runWorkbench(['grade', '1.3'], { cwd })
  expect(collapseWhitespace(stdout)).toContain('Your attack on 1.2 now fails. Every live node got every')
})

it.each([
  [['--challenge'], 'must follow a task'],
  [['2.2', '--challenge'], 'has no challenge'],
  [['4.2', '--challenge', 'ghost'], 'late-tombstone and zombie'],
  [['4.2', '--challenge', '--nodes', '3'], '--nodes'],
  [['4.2', '--challenge'], 'interactive terminal'],
])('`play` rejects %j', async (args, text) => {
  const { code, stderr } = await runWorkbench(['play', ...args], { cwd: await createDirWithWorkspace() })
  expect([code, collapseWhitespace(stderr)]).toEqual([2, expect.stringContaining(text)])
})
