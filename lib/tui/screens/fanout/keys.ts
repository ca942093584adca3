import { formatNumber } from '../../../common/format.ts'
import { gossipLimits } from '../../../demos/fanout/gossip-run.ts'
import { type EditableText, editText, emptyText } from '../../kit/keys/edit-text.ts'
import {
  bind,
  bindPair,
  type Intent,
  type KeyBinding,
  type Keymap,
  unavailable,
  withHelp,
} from '../../kit/keys/keymap.ts'
import {
  appKeys,
  back,
  bindTextField,
  scrolling,
  scrollPages,
  type TextFieldKeymap,
} from '../../kit/keys/shared-bindings.ts'
import { type AppStore, formatError } from '../../kit/store/store.ts'
import { type NumberField, parseInput } from './inputs.ts'
import { type FanoutAction, type FanoutState, fanoutSlot } from './state.ts'

const { send } = fanoutSlot

const common: KeyBinding[] = [
  bindPair('tab', (by) => send({ kind: 'fanout-tab', by }), 'view'),
  back,
  ...appKeys,
]

const calculator: KeyBinding[] = [
  bindPair('move', (by) => send({ kind: 'fanout-field', by }), 'select'),
  withHelp(
    'Change the input',
    bindPair('step', (by) => send({ kind: 'fanout-adjust', by }), 'change'),
  ),
  scrollPages,
]

const setDraft = (draft: EditableText) => fanoutSlot.set({ draft })

export function getFanoutKeymap(fanout: FanoutState): Keymap {
  if (fanout.tab === 'Formulas') return { bindings: [...common, ...scrolling] }
  const { field, draft } = fanout
  const watch = withHelp(
    'Watch a run',
    bind('play', requestRun(fanout), 'Watch a run with these settings', 'watch'),
  )
  const bindings = [...calculator, watch, ...common]
  if (field === 'model' || field === 'preset')
    return {
      bindings,
      typed: () => ({ kind: 'notice', text: 'Change this input with the left and right arrows.' }),
    }
  const editing = getDraftKeymap(field, draft, fanout.settings.nodes)
  if (draft.text !== '') return editing
  const notANumber: Intent = { kind: 'notice', text: 'Type a number or a formula, then press enter.' }
  return { bindings, typed: (text) => (/^ *[\w.(-]/.test(text) ? editing.typed(text) : notANumber) }
}

/** Opens a run with the answer's fanout, if the form describes plain gossip. */
function requestRun({ pending, outcome }: FanoutState) {
  if (pending || outcome?.kind !== 'solved') return unavailable("There's no answer to watch yet.")
  const { fanout, query } = outcome.results
  const { nodes, loss, model, intervalMs, maxSends } = query
  if (model === 'once') return unavailable('You can only watch nodes that send every round.')
  if (intervalMs !== undefined)
    return unavailable('You can only watch synchronous rounds. Set Interval to 0.')
  if (maxSends !== undefined)
    return unavailable('You can only watch nodes that keep sending. Set Max sends to 0.')
  if (nodes > gossipLimits.nodes)
    return unavailable(`You can watch at most ${formatNumber(gossipLimits.nodes)} nodes.`)
  if (fanout > gossipLimits.fanout)
    return unavailable(`You can watch a fanout of at most ${gossipLimits.fanout}.`)
  return { kind: 'open-gossip', nodes, fanout, loss } as const
}

function getDraftKeymap(field: NumberField, draft: EditableText, nodes: number): TextFieldKeymap {
  async function applyDraft({ dispatch, notify }: AppStore): Promise<void> {
    const reading = parseInput(field, draft.text, nodes)
    // A plain number applies before the next key. A formula waits for its parser.
    const input = reading instanceof Promise ? await reading : reading
    const isQuotable = draft.text.length <= maxQuoteLength
    const subject = isQuotable ? `"${draft.text}"` : 'The formula'
    if (input.kind === 'invalid') return notify(`${subject} is invalid. ${input.reason}`)
    dispatch(send({ kind: 'fanout-apply', field, value: input.value }))
    if (input.equation) notify(isQuotable ? input.equation : `The formula gives ${input.value}.`)
  }
  // An invalid number is dropped, so that the next one isn't appended to it.
  const applyAnd = (...moves: FanoutAction[]): Intent => ({
    kind: 'fanout-accept',
    perform(store) {
      applyDraft(store).catch((error) => store.notify(formatError(error)))
      store.dispatch(setDraft(emptyText), ...moves.map(send))
    },
  })
  return bindTextField(draft, setDraft, [
    bind('open', applyAnd(), 'Apply the number', 'apply'),
    bind('back', setDraft(emptyText), 'Keep the previous value', 'cancel'),
    bindPair('move', (by) => applyAnd({ kind: 'fanout-field', by })),
    bindPair('tab', (by) => applyAnd({ kind: 'fanout-tab', by })),
    bindPair('step', (by) => {
      if (by === -1) return setDraft(editText(draft, 'left'))
      return draft.cursor === draft.text.length ? applyAnd() : setDraft(editText(draft, 'right'))
    }),
  ])
}

/** A notice quotes the text, and has to fit above the footer. */
const maxQuoteLength = 40
