import { assert, onTestFinished, vi } from 'vitest'
import { createServices } from '../../../../lib/cli/tui-services/services.ts'
import { loadTrack } from '../../../../lib/course/track/load.ts'
import { playAttack } from '../../../../lib/playground/challenges/search.ts'
import type { Attack } from '../../../../lib/rules/grader/challenge.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { createCapturingContext } from '../../../cli/harness/context.ts'
import { createTempDir } from '../../../cli/workbench.ts'
import { shippedChallenges } from '../../../playground/challenges/shipped.ts'
import { renderApp } from '../../render.tsx'
import { inspect } from '../../start-session.ts'

/** Wins a challenge in an 80×24 UI, and waits for the code. It defaults to our attack. */
export async function openWin(slug: string, moves?: Attack) {
  const shipped = shippedChallenges.find(({ challenge }) => challenge.slug === slug)
  assert(shipped)
  const folder = createTempDir({})
  const { context } = createCapturingContext(folder, {}, onTestFinished)
  const { playground } = createServices(context, loadTrack(), { folder })
  const setup = await playground.loadChallenge(shipped.task, { slug, signal: context.signal })
  assert(setup.challenge)
  const { bundle } = setup.challenge
  const simulate = (plan: Plan) => playground.simulate(bundle, plan)
  const plan = moves ? (await playAttack({ ...shipped, simulate }, moves)).plan : setup.challenge.solution
  const recordWin = vi.fn()
  const won = { ...setup, plan, at: plan.until }
  const { session, press } = await renderApp({
    listChallenges: async () => [{ task: shipped.task, spec: shipped.challenge, group: 'mistake' }],
    playground: { ...playground, recordWin, loadChallenge: async () => won },
  })
  await press('a', 'enter')
  const getResult = () => inspect(session).play?.challenge?.result
  await vi.waitUntil(() => getResult() && getResult()?.why?.isComplete !== false, { timeout: 30_000 })
  return { screen: await press(), press, recordWin, getWhy: () => getResult()?.why }
}
