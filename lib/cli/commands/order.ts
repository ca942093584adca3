import { allTasks, loadTrack } from '../../course/track/load.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import { createRng } from '../../simulator/random.ts'
import { type CausalOrder, getCausalOrder, pickOrderQuestion } from '../../simulator/trace/causality.ts'
import { formatOrderAnswer, orderPrompt } from '../../ui/text/order/answer.ts'
import { renderOrderDiagram } from '../../ui/text/order/render.ts'
import { wrapIndented } from '../../ui/text/text.ts'
import type { Invocation } from '../command.ts'
import { requireWorkspace } from '../learner.ts'
import { createLineReader } from '../line-reader.ts'
import { loadLastRun } from '../saved-runs.ts'

/** On a terminal it waits for what the learner says, question after question; elsewhere it answers the first itself. */
export async function run({ options, context }: Invocation): Promise<number> {
  const { style, print, notify, interactive } = context
  const trace = loadLastRun(allTasks(loadTrack(findPackageRoot())), requireWorkspace(context))
  if (trace === undefined) throw new UserError('no-run', noRun)
  const lines = interactive ? createLineReader(context) : undefined
  for (let seed = options.seed ?? 1; ; seed++) {
    const question = pickOrderQuestion(trace.events, createRng(seed, 'order'))
    if (question === undefined) throw new UserError('nothing-to-order', nothingToOrder)
    const { scenario, seed: dice } = trace.plan
    print(
      style.paint('quiet', `Your last run: ${scenario}, seed ${dice}`),
      ...renderOrderDiagram(question, false, { ...style, height: 16 }),
      '',
      orderPrompt,
    )
    const answer = lines === undefined ? undefined : await heard(lines, () => notify(howToAnswer))
    if (answer === 'quit') return 0
    const verdict = answer === undefined ? '' : answer === getCausalOrder(question) ? 'Right. ' : 'No. '
    print('', ...wrapIndented('', verdict + formatOrderAnswer(question, style.symbols), style.width))
    if (lines === undefined) return 0
    notify(`\n${forTheNext}`)
    if ((await lines()) === undefined) return 0
  }
}

/** What was typed, as soon as it is an answer. */
async function heard(
  lines: () => Promise<string | undefined>,
  ask: () => void,
): Promise<CausalOrder | 'quit'> {
  for (;;) {
    ask()
    const line = await lines()
    if (line === undefined) return 'quit'
    const answer = (['before', 'after', 'neither'] as const).find(
      (one) => line !== '' && one.startsWith(line),
    )
    if (answer !== undefined) return answer
  }
}

const howToAnswer = 'Type b, a or n for before, after or neither, and Enter; q ends this.'
const forTheNext = 'Enter for two other events; q ends this.'
const noRun =
  'This asks about a run of yours, and none is kept yet. Grade a program first, such as `npx workbench grade 1.1`.'
const nothingToOrder =
  'In your last run the nodes told each other too little to ask about. Grade a program whose nodes talk.'
