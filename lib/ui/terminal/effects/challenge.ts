import type { Task } from '../../../course/track/task.ts'
import { cycle } from '../../models/viewer/viewer-actions.ts'
import type { AppState } from '../state/app.ts'
import type { ChallengeState, PlayState } from '../state/play.ts'
import { getSelectedMistake } from '../state/study.ts'
import { getSelectedEntry } from '../state/track.ts'
import type { TuiServices } from './services.ts'
import { type AppStore, formatError } from './store.ts'

type Choice = { task: Task; slug?: string | undefined; ownFile?: string | undefined; from: PlayState['from'] }

/** Opens challenges, and records each win once. */
export function createChallengeDriver({ playground }: TuiServices, store: AppStore, onRecorded: () => void) {
  let search: AbortController | undefined
  let recorded: ChallengeState['result']

  async function open(): Promise<void> {
    const { screen } = store.getState()
    const choice = chooseChallenge(store.getState())
    if (choice === undefined) return
    search?.abort()
    search = new AbortController()
    const { signal } = search
    store.notify('Looking for a way to break the program...')
    try {
      const setup = await playground.loadChallenge(choice.task, {
        slug: choice.slug,
        ownFile: choice.ownFile,
        signal,
      })
      const state = store.getState()
      if (signal.aborted || state.screen !== screen || chooseChallenge(state)?.task !== choice.task) return
      store.dispatch({ kind: 'notice', text: '' }, { kind: 'playground-open', setup, from: choice.from })
    } catch (error) {
      if (!signal.aborted) store.notify(formatError(error))
    }
  }

  function sync(): void {
    const { task, challenge } = store.getState().play ?? {}
    const result = challenge?.result
    if (!task || !challenge || challenge.isDemo || result?.verdict.kind !== 'won' || result === recorded)
      return
    recorded = result
    try {
      playground.recordWin(task, challenge.spec.slug)
      onRecorded()
    } catch (error) {
      store.notify(formatError(error))
    }
  }

  return { open, sync, close: () => search?.abort() }
}

function chooseChallenge({ screen, play, study, track, task }: AppState): Choice | undefined {
  switch (screen) {
    case 'play': {
      const next = cycle(play?.grader.challenges ?? [], play?.challenge?.spec, 1)
      return play && { task: play.task, slug: next?.slug, ownFile: play.challenge?.ownFile, from: play.from }
    }
    case 'study': {
      const mistake = getSelectedMistake(study)
      return mistake && { task: mistake.task, slug: mistake.slug, from: screen }
    }
    case 'track':
    case 'task':
    case 'run': {
      const selected = screen === 'track' ? getSelectedEntry(track) : task
      return selected && { task: selected.task, from: screen }
    }
    case 'fanout':
    case 'lww':
    case 'ending':
      return undefined
  }
}
