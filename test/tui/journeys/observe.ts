import { getQuestion } from '../../../lib/course/study/sitting.ts'
import { paintPlain } from '../../../lib/render/format/paint.ts'
import { screenReaderSymbols } from '../../../lib/render/format/symbols.ts'
import { describeSaveStatus } from '../../../lib/tui/app/save-status.ts'
import { getKeymap } from '../../../lib/tui/app/screens.ts'
import type { TuiSession } from '../../../lib/tui/app/session.ts'
import { getKeys, listOffered } from '../../../lib/tui/kit/keys/keymap.ts'
import { listActions } from '../../../lib/tui/screens/actions/keys.ts'
import { getVerdict } from '../../../lib/tui/screens/playground/state.ts'
import { getReport } from '../../../lib/tui/screens/run/state.ts'
import { inspect } from '../start-session.ts'

const plainTheme = { paint: paintPlain, symbols: screenReaderSymbols }
const resultScreens = ['track', 'task', 'result', 'stepper', 'hints']

/** What a learner can tell from the screen. This is all that the model knows about the UI's state. */
export function observe(session: TuiSession) {
  const keymap = getKeymap(session.state)
  const { screen, task, play, run, track, hints, notice } = inspect(session)
  return {
    screen: screen as string,
    notice,
    task: task?.task,
    result: getReport(task?.run),
    isMarked: task?.isOutdated === true && Boolean(describeSaveStatus(session.state, plainTheme).mark),
    showsResult: task !== undefined && session.state.stack.every(({ kind }) => resultScreens.includes(kind)),
    isTyping: keymap.typed !== undefined,
    /** Whether the screen is the task's own, or shows more about it. */
    isAboutTask:
      task !== undefined &&
      session.state.stack.every(({ kind }) =>
        ['track', 'task', 'result', 'run', 'table', 'stepper', 'hints', 'solution'].includes(kind),
      ),
    showsFix: play?.feedback?.kind === 'fix',
    hasPicker: play?.picker !== undefined,
    isLeaving: screen === 'play' && play?.picker?.kind === 'leave',
    verdict: screen === 'result' ? getReport(run)?.verdict : undefined,
    hint: hints && task?.progress.hints.find((id) => id === task.hints[hints.level - 1]?.id),
    challenge: play?.challenge && {
      task: play.task,
      slug: play.challenge.spec.slug,
      node: play.viewer?.node,
      requests: play.plan.operations.length,
      isWon: getVerdict(play)?.kind === 'won' && !play.challenge.isDemo,
    },
    passed: track?.entries.filter(({ status }) => status === 'passed').map((entry) => entry.task.number),
    /** The keys of each entry in the footer and the row above it. A journey's world has no second language. */
    footer: [...listOffered(keymap), ...listOffered(keymap, 'above-footer')]
      .filter(({ meaning }) => meaning !== 'language')
      .map((binding) => (binding.meaning ? getKeys(binding) : [`:${binding.label}`])),
    /** The available actions, by their description. */
    actions: keymap.bindings.some(({ meaning }) => meaning === 'actions')
      ? listActions(keymap, '').flatMap(({ description = '', isUnavailable }) =>
          isUnavailable ? [] : description,
        )
      : [],
  }
}

/** The open question, even if the help or the action list covers it. */
export function observePractice(session: TuiSession) {
  const { screen, practice } = inspect(session)
  return (
    practice && {
      question: getQuestion(practice.sitting),
      stage: practice.sitting.stage.kind,
      isOnTop: screen === 'practice',
    }
  )
}
