import type { Task } from '../../../course/track/task.ts'
import { finishAttack } from '../../../playground/challenges/search.ts'
import { truncatePlan } from '../../../rules/scenarios/live-plan.ts'
import type { Bundle } from '../../../runtime/program/bundle.ts'
import type { LiveRun } from '../../../runtime/sandbox/live-run.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import type { Intent, ScreenRequest } from '../../kit/keys/keymap.ts'
import { type AppStore, createEffect, formatError, tickWhile } from '../../kit/store/store.ts'
import { refreshProgress } from '../task/effects.ts'
import { playSlot, showPlayground } from './reduce.ts'
import { getActionsKey, getProgramFile, isClockRunning, isTraceCurrent, type PlayState } from './state.ts'

const { send } = playSlot

/** Each tick extends the simulation, so the playground ticks less often than a finished run. */
const tickMs = 100

export const createPlayTicker = tickWhile(
  (state) => playSlot.isOnTop(state) && isClockRunning(playSlot.find(state)),
  send,
  tickMs,
)

/**
 * Keeps the playground's trace in sync with its plan and its program. At most one simulation is in progress, and the
 * next one takes the newest plan, so work never queues up.
 */
export function createPlayDriver(store: AppStore) {
  /** The resources of the open playground. A result that arrives for an earlier one is discarded. */
  let session: { run?: LiveRun | undefined; revision: number; isBusy: boolean; unwatch(): void } | undefined
  let challengeBundle: Bundle | undefined
  const getPlay = () => playSlot.find(store.getState())

  function sync(): void {
    const play = getPlay()
    if (!play) {
      close()
      return
    }
    // One challenge can lead straight to another.
    if (play.challenge?.bundle !== challengeBundle) close()
    challengeBundle = play.challenge?.bundle
    session ??= { revision: -1, isBusy: false, unwatch: watch(play) }
    if (!session.isBusy && !play.error && !isTraceCurrent(play)) void simulate(session, play)
  }

  function watch({ ownFile, challenge }: PlayState): () => void {
    if (ownFile === undefined) return () => {}
    return store.services.watch(ownFile, () => {
      // A challenge keeps its program, because its par and the learner's moves depend on it.
      if (challenge) store.dispatch(playSlot.set({ isOutdated: true }))
      else if (getPlay()?.isReference)
        store.notify('Your file changed, but the reference solution is running. Type :switch to run yours.')
      else store.dispatch(send({ kind: 'play-reload' }))
    })
  }

  async function simulate(current: NonNullable<typeof session>, play: PlayState): Promise<void> {
    const { plan, revision } = play
    const fail = (error: PlayState['error']) => {
      if (session === current && getPlay()?.revision === revision)
        store.dispatch(send({ kind: 'play-error', error }))
    }
    current.isBusy = true
    try {
      if (current.revision !== revision) {
        const built = play.challenge
          ? { run: store.services.playground.start(play.challenge.bundle) }
          : await store.services.playground.build(getProgramFile(play))
        if ('error' in built) return fail(built.error)
        if (session !== current) return built.run.close()
        current.run?.close()
        Object.assign(current, { run: built.run, revision })
      }
      const trace = await current.run?.runTo(plan)
      if (trace && session === current) store.dispatch(send({ kind: 'play-trace', trace, plan, revision }))
    } catch (error) {
      fail({ message: formatError(error) })
    } finally {
      current.isBusy = false
      if (session === current) {
        // Skips the wait for the next background frame.
        store.events.emit('input')
        sync()
      }
    }
  }

  function close(): void {
    session?.unwatch()
    session?.run?.close()
    session = undefined
  }

  return { sync, close }
}

/**
 * Records each win of a challenge. It judges the learner's actions as they're made, and again as time passes, so a win is
 * saved and announced even if they never ask for the verdict.
 */
export function createWinRecorders(store: AppStore) {
  const { playground } = store.services
  const getPlay = () => {
    const play = playSlot.find(store.getState())
    return play?.challenge && !play.challenge.isDemo ? { play, challenge: play.challenge } : undefined
  }
  function record({ task, challenge }: PlayState, plan: Plan): void {
    if (challenge === undefined) return
    playground.recordWin(task, challenge, plan)
    refreshProgress(store)
  }
  const onVerdict = createEffect(
    () => getPlay()?.challenge.result?.verdict,
    (verdict) => {
      const { play } = getPlay() ?? {}
      if (play && verdict.kind === 'won') store.tryOrNotify(() => record(play, play.plan))
    },
  )
  const onAction = createEffect(
    () => {
      const { play, challenge } = getPlay() ?? {}
      if (!play || play.history.length === 0 || challenge?.isJudging || challenge?.result) return undefined
      const time = isClockRunning(play) ? Math.floor(play.plan.until / 1000) : play.plan.until
      return `${time} ${getActionsKey(play)}`
    },
    async (_, signal) => {
      const { play, challenge } = getPlay() ?? {}
      if (!play || !challenge) return
      const simulate = (plan: Plan) => playground.simulate(challenge.bundle, plan)
      try {
        const { plan, verdict } = await finishAttack(
          { grader: play.grader, challenge: challenge.spec, simulate },
          play.plan,
        )
        const isWon = verdict.kind === 'won'
        // The learner may have moved on in the meantime, but the win still counts.
        if (isWon) record(play, plan)
        const isSameChallenge = getPlay()?.challenge.bundle === challenge.bundle
        if (!signal.aborted)
          store.dispatch(send({ kind: 'play-foreseen', actions: getActionsKey(play), isWon }))
        else if (isWon && !isSameChallenge)
          store.notify(`Your last moves won "${challenge.spec.title}". The win is saved.`)
      } catch (error) {
        if (!signal.aborted) store.notify(formatError(error))
      }
    },
  )
  return [onVerdict, onAction]
}

/** Adds the code to a win's explanation. */
export function createAttackCodeLoader({ services, dispatch, getState }: AppStore) {
  const getChallenge = () => playSlot.find(getState())?.challenge
  return createEffect(
    () => {
      const why = getChallenge()?.result?.why
      return why?.isComplete === false && why.check
    },
    async (check, signal) => {
      const { bundle, result } = getChallenge() ?? {}
      if (!bundle || !result) return
      // The explanation stands without its code.
      const recording = await services.playground
        .recordAttack(bundle, result.run.trace)
        .catch(() => undefined)
      if (!signal.aborted) dispatch(send({ kind: 'why-recorded', check, recording }))
    },
  )
}

/** Opens a new cluster, or else a point in a run. */
export function loadPlayground(
  { task, run }: { task: Task; run?: { trace: Trace; at: number } | undefined },
  store: AppStore,
) {
  return store.open('', async () => {
    const point = run && { plan: trimIdleTime(run.trace), at: run.at }
    const setup = await store.services.playground.load(task, point)
    return showPlayground(setup, store.getState())
  })
}

export function loadChallenge(
  { task, slug, ownFile }: ScreenRequest & { kind: 'challenge' },
  store: AppStore,
) {
  return store.open('Looking for a way to break the program...', async (signal) => {
    const setup = await store.services.playground.loadChallenge(task, { slug, ownFile, signal })
    return showPlayground(setup, store.getState())
  })
}

export const requestSave = (play: PlayState): Intent => ({
  kind: 'playground-save',
  perform: (store) => savePlan(play, store),
})

async function savePlan(play: PlayState, store: AppStore): Promise<void> {
  const { task, isReference, plan, reached } = play
  try {
    const saved = await store.services.playground.save({
      task,
      plan: reached < plan.until ? truncatePlan(plan, Math.floor(reached) + 1) : plan,
      file: getProgramFile(play),
      // Only `replay` judges a challenge, whichever program it ran on.
      isReference: isReference && !play.challenge,
    })
    store.dispatch(send({ kind: 'play-feedback', feedback: { kind: 'saved', ...saved } }))
  } catch (error) {
    store.dispatch(
      send({ kind: 'play-feedback', feedback: { kind: 'rejected', message: formatError(error) } }),
    )
  }
}

/** A graded plan allows far more time than most runs need, and the run screen doesn't show the rest. */
function trimIdleTime({ plan, end }: Trace): Plan {
  return end.kind === 'finished' && end.at + 1 < plan.until
    ? truncatePlan(plan, Math.floor(end.at) + 1)
    : plan
}
