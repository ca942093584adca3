import { truncatePlan } from '../../../grading/scenarios/live-plan.ts'
import type { Bundle } from '../../../runtime/program/source-location.ts'
import type { LiveRun } from '../../../runtime/sandbox/live-run.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { getProgramFile, isClockRunning, isTraceCurrent, type PlayState } from '../state/play.ts'
import { getSelectedEntry } from '../state/track.ts'
import type { TuiServices } from './services.ts'
import { type AppStore, formatError } from './store.ts'

const tickMs = 100

/**
 * Keeps the playground's trace in sync with its plan and its program. At most one simulation is in progress, and the
 * next one takes the newest plan, so work never queues up. `redraw` skips the wait for the next background frame.
 */
export function createPlayDriver(services: TuiServices, store: AppStore, redraw: () => void) {
  /** The resources of the open playground. A result that arrives for an earlier one is discarded. */
  let session: { run?: LiveRun | undefined; revision: number; isBusy: boolean; unwatch(): void } | undefined
  let challengeBundle: Bundle | undefined
  let stopTicking: (() => void) | undefined

  function sync(): void {
    const { play, isScreenReader, isHelpOpen, actionList } = store.getState()
    if (!play) {
      close()
      return
    }
    // One challenge can lead straight to another.
    if (play.challenge?.bundle !== challengeBundle) close()
    challengeBundle = play.challenge?.bundle
    setTicking(isClockRunning(play) && !isScreenReader && !isHelpOpen && !actionList)
    session ??= { revision: -1, isBusy: false, unwatch: watch(play) }
    if (!session.isBusy && !play.error && !isTraceCurrent(play)) void simulate(session, play)
  }

  function watch({ ownFile, challenge }: PlayState): () => void {
    if (ownFile === undefined || challenge) return () => {}
    return services.watch(ownFile, () => {
      if (store.getState().play?.isReference)
        store.notify('Your file changed, but the reference solution is running. Type :switch to run yours.')
      else store.dispatch({ kind: 'play-reload' })
    })
  }

  async function simulate(current: NonNullable<typeof session>, play: PlayState): Promise<void> {
    const { plan, revision } = play
    const fail = (error: PlayState['error']) => {
      if (session === current && store.getState().play?.revision === revision)
        store.dispatch({ kind: 'play-error', error })
    }
    current.isBusy = true
    try {
      if (current.revision !== revision) {
        const built = play.challenge
          ? { run: services.playground.start(play.challenge.bundle) }
          : await services.playground.build(getProgramFile(play))
        if ('error' in built) return fail(built.error)
        if (session !== current) return built.run.close()
        current.run?.close()
        Object.assign(current, { run: built.run, revision })
      }
      const trace = await current.run?.runTo(plan)
      if (trace && session === current) store.dispatch({ kind: 'play-trace', trace, plan, revision })
    } catch (error) {
      fail({ message: formatError(error) })
    } finally {
      current.isBusy = false
      if (session === current) {
        redraw()
        sync()
      }
    }
  }

  function setTicking(on: boolean): void {
    const { clock } = services
    if (on) stopTicking ??= clock.every(tickMs, () => store.dispatch({ kind: 'play-tick', now: clock.now() }))
    else {
      stopTicking?.()
      stopTicking = undefined
    }
  }

  function close(): void {
    setTicking(false)
    session?.unwatch()
    session?.run?.close()
    session = undefined
  }

  /** Opens the selected task, at the point on screen if the run screen shows a run. */
  async function open(): Promise<void> {
    const { track, task, run, screen } = store.getState()
    const selected = screen === 'track' ? getSelectedEntry(track) : task
    if (!selected || (screen !== 'track' && screen !== 'task' && screen !== 'run')) return
    const viewer = screen === 'run' ? run?.viewer : undefined
    try {
      const setup = await services.playground.load(
        selected.task,
        viewer && { plan: trimIdleTime(viewer.network.trace), at: viewer.at },
      )
      if (store.getState().screen === screen) store.dispatch({ kind: 'playground-open', setup, from: screen })
    } catch (error) {
      store.notify(formatError(error))
    }
  }

  async function save(): Promise<void> {
    const { play } = store.getState()
    if (!play) return
    const { task, isReference, plan, reached } = play
    try {
      const saved = await services.playground.save({
        task,
        plan: reached < plan.until ? truncatePlan(plan, Math.floor(reached) + 1) : plan,
        file: getProgramFile(play),
        // Only `replay` judges a challenge, whichever program it ran on.
        isReference: isReference && !play.challenge,
      })
      store.dispatch({ kind: 'play-feedback', feedback: { kind: 'saved', ...saved } })
    } catch (error) {
      store.dispatch({ kind: 'play-feedback', feedback: { kind: 'rejected', message: formatError(error) } })
    }
  }

  return { sync, open, save, close }
}

/** A graded plan allows far more time than most runs need, and the run screen doesn't show the rest. */
function trimIdleTime({ plan, end }: Trace): Plan {
  return end.kind === 'finished' && end.at + 1 < plan.until
    ? truncatePlan(plan, Math.floor(end.at) + 1)
    : plan
}
