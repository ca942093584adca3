import { isDeepStrictEqual } from 'node:util'
import type { KeyName } from '../kit/keys/key-table.ts'
import { findBinding, type Intent, type KeyBinding, resolveAlias } from '../kit/keys/keymap.ts'
import { getScreen } from '../kit/store/state.ts'
import type { AppStore } from '../kit/store/store.ts'
import { playSlot } from '../screens/playground/reduce.ts'
import type { TuiGrading } from '../screens/result/effects.ts'
import { resultSlot, showsRun } from '../screens/result/state.ts'
import { showsGrading } from '../screens/run/preview.ts'
import { isShrinking } from '../screens/run/reduce.ts'
import { getRun, sendToRun } from '../screens/run/slot.ts'
import { refreshProgress } from '../screens/task/effects.ts'
import { taskSlot } from '../screens/task/state.ts'
import { getKeymap, openScreen } from './screens.ts'

export const sigintExitCode = 130

/** Asks the app to release the terminal, either to quit or to run the editor. */
export type LeaveRequest =
  { kind: 'quit'; exitCode: number } | { kind: 'edit'; file: string; line?: number | undefined }

type InputOptions = {
  grading: TuiGrading
  unfinishedViews: ReadonlySet<symbol>
  /** Closes the top screen. Effects and views learn of it only at the next dispatch. */
  popWithoutEffects(): void
  onLeave(request: LeaveRequest): void
  onSuspend: (() => void) | undefined
}

/** Looks up each key in the current screen's keymap, and carries out the intent that it's bound to. */
export function createInput(
  store: AppStore,
  { grading, unfinishedViews, popWithoutEffects, onLeave, onSuspend }: InputOptions,
) {
  const { dispatch, events, getState, notify, tryOrNotify } = store
  /** The intent of the last binding that was unavailable. Its notice lasts only while the keymap gives that reason. */
  let rejection: KeyBinding['intent'] | undefined

  events.on('change', () => {
    if (!isDeepStrictEqual(rejection, { kind: 'notice', text: getState().notice })) return
    if (getKeymap(getState()).bindings.some(({ intent }) => isDeepStrictEqual(intent, rejection))) return
    rejection = undefined
    notify('')
  })

  function back() {
    const screen = getScreen(getState())
    if (getState().stack.length === 1) return onLeave({ kind: 'quit', exitCode: 0 })
    const isDebriefing = getRun(getState())?.stage === 'debriefing'
    const hasStopped = showsRun(getState()) && grading.stop()
    if (hasStopped) notify(isDebriefing ? 'Passed. The debrief was skipped.' : 'Grading stopped.')
    dispatch({ kind: 'pop' }, ...(resultSlot.is(screen) ? [taskSlot.set({ staysOnPage: true })] : []))
    // A task may have been graded in another terminal.
    if (hasStopped || taskSlot.is(screen)) refreshProgress(store)
  }

  function handleIntent(intent: Intent): unknown {
    if ('apply' in intent) return dispatch(intent)
    if ('perform' in intent) return intent.perform(store)
    switch (intent.kind) {
      case 'scroll':
        return events.emit('scroll', intent)
      case 'back':
        return back()
      case 'quit':
        return onLeave({ kind: 'quit', exitCode: 0 })
      case 'run-action':
        // The action is about the result that the list covered, so no effect may replace that result first.
        popWithoutEffects()
        trigger(intent.binding, 'enter')
        return dispatch()
      case 'press-on-task':
        handleIntent({ kind: 'open-task', task: intent.task })
        return press(intent.key)
      case 'edit':
        dispatch(playSlot.send({ kind: 'play-pause' }))
        return onLeave(intent)
      case 'grade':
        return grading.start(intent.task)
      case 'example':
        return grading.startExample(intent.example)
      case 'resize':
      case 'notice':
      case 'pop':
        return dispatch(intent)
      default:
        return openScreen(intent, store)
    }
  }

  function trigger({ intent, isUnavailable }: KeyBinding, key: KeyName): void {
    rejection = isUnavailable ? intent : undefined
    tryOrNotify(() => handleIntent(typeof intent === 'function' ? intent(key) : intent))
  }

  function press(pressed: KeyName): unknown {
    events.emit('input')
    if (pressed === 'ctrl-c') return onLeave({ kind: 'quit', exitCode: sigintExitCode })
    if (pressed === 'ctrl-z') return onSuspend?.()
    const run = getRun(getState())
    if (isShrinking(run)) grading.stopShrinking()
    const keymap = getKeymap(getState())
    const key = resolveAlias(keymap, pressed)
    const binding = findBinding(keymap, key)
    // Keys act on the result, so the preview has to uncover it.
    if (run?.viewer && showsRun(getState()) && showsGrading(run))
      dispatch(sendToRun({ kind: 'skip-preview' }))
    if (getState().notice !== '') notify('')
    if (binding?.scrollsFirst && unfinishedViews.size > 0) return handleIntent({ kind: 'scroll', pages: 1 })
    if (binding !== undefined) return trigger(binding, key)
    const character = key === 'space' ? ' ' : key
    if ([...character].length === 1 && keymap.typed !== undefined) handleIntent(keymap.typed(character))
    else if (/^[a-z]$/.test(key) && findBinding(keymap, '?'))
      notify(`${key} does nothing here. Press ? to see the keys.`)
  }

  /** Types into the focused text field. Pasted text never triggers key bindings. */
  function paste(pasted: string): void {
    events.emit('input')
    const text = pasted.replace(/(?<=\S)[\t\r\n]+(?=\S)/g, ' ').replace(/\p{Cc}/gu, '')
    if (text === '') return
    const { typed } = getKeymap(getState())
    notify(typed ? '' : 'Pasted text does nothing here.')
    if (typed) handleIntent(typed(text))
  }

  return { handleIntent, press, paste }
}
