import { createInterface } from 'node:readline'
import { localizeCommands } from '../../../course/launcher.ts'
import type { InterviewQuestion } from '../../../course/study/interview.ts'
import type { PracticeHistory, Rating } from '../../../course/study/practice-order.ts'
import {
  advanceSitting,
  findNextSitting,
  getQuestion,
  listRevisits,
  type Sitting,
  type SittingAction,
  startSitting,
} from '../../../course/study/sitting.ts'
import { allTasks, type Track } from '../../../course/track/load.ts'
import { listChallenges } from '../../../playground/challenges/list.ts'
import { wrap } from '../../../render/format/text.ts'
import {
  nameNextSitting,
  nameNextStage,
  nameRevisit,
  renderSittingStage,
} from '../../../render/study/interview-text.ts'
import type { StudyRenderOptions } from '../../../render/study/study-entries.ts'
import { loadStudyStyle } from '../../printing/study.ts'
import type { CliContext } from '../../process/context.ts'

/** Without `onRating`, the learner only reads, so Enter goes from a question to its full answer. */
type SittingOptions = {
  track: Track
  history: PracticeHistory
  onRating: ((rating: Rating) => void) | undefined
}

/** Runs sittings one line of input at a time, until the last question, "q" or the end of input. */
export async function runSittings(
  questions: readonly InterviewQuestion[],
  { track, history, onRating }: SittingOptions,
  context: CliContext,
): Promise<void> {
  const style = await loadStudyStyle(context)
  // `terminal: false` stops readline from intercepting Ctrl-C.
  const input = createInterface({ input: process.stdin, terminal: false })
  context.onExit(() => input.close())
  const lines = input[Symbol.asyncIterator]()
  const prompt = (text: string) => context.notify(wrap(text, style.width).join('\n'))

  async function ask<Choice>(choices: string, parse: (line: string) => Choice | undefined): Promise<Choice> {
    for (;;) {
      prompt(choices)
      const { value = 'q' } = await lines.next()
      const choice = parse(value.trim().toLowerCase())
      if (choice !== undefined) return choice
      prompt("That isn't one of the choices.")
    }
  }

  function readActions(sitting: Sitting): Promise<SittingAction[]> {
    const opensAnswer = onRating === undefined && sitting.stage.kind === 'question'
    return ask(describeChoices(sitting, opensAnswer), (line) =>
      parseChoice(opensAnswer && line === '' ? 'o' : line, sitting),
    )
  }

  async function runToSummary(start: Sitting): Promise<Sitting> {
    let sitting = start
    while (sitting.stage.kind !== 'summary') {
      if (sitting.stage.kind === 'question' && sitting.questions.length > 1)
        context.print(
          style.paint('quiet', `${sitting.index + 1} of ${sitting.questions.length} in this sitting`),
        )
      context.print(...renderSittingStage(sitting, style), '')
      for (const action of await readActions(sitting)) {
        const next = advanceSitting(sitting, action)
        if (next.rating) onRating?.(next.rating)
        sitting = next.sitting
      }
    }
    return sitting
  }

  let sitting = startSitting(questions, history)
  for (;;) {
    const finished = await runToSummary(sitting)
    if (finished.results.size > 0) await printSummary(finished, track, style, context)
    const next = findNextSitting(finished)
    if (next === undefined) break
    context.print('')
    if (!(await ask(`Enter: ${nameNextSitting(next)}, q: quit`, parseOffer))) break
    sitting = next
  }
  input.close()
}

function parseOffer(line: string): boolean | undefined {
  if (line === '') return true
  return line === 'q' ? false : undefined
}

async function printSummary(
  sitting: Sitting,
  track: Track,
  style: StudyRenderOptions,
  context: CliContext,
): Promise<void> {
  context.print(...renderSittingStage(sitting, style))
  const revisits = listRevisits(sitting, allTasks(track), await listChallenges(track))
  if (revisits.length > 0) context.print('', style.paint('strong', 'To revisit'))
  for (const revisit of revisits) {
    const { task, spec } = revisit
    const command = spec ? `play ${task.number} --challenge ${spec.slug}` : `show ${task.number}`
    context.print(
      `  ${nameRevisit(revisit)}`,
      `    ${style.paint('accent', localizeCommands(`npx workbench ${command}`))}`,
    )
  }
}

function describeChoices(sitting: Sitting, opensAnswer: boolean): string {
  const enter = `Enter: ${nameNextStage(sitting)}`
  const others = 's: skip, q: quit'
  switch (sitting.stage.kind) {
    case 'question':
      return `Answer aloud. ${opensAnswer ? 'Enter: answer' : `${enter}, o: read without rating`}, ${others}`
    case 'key-points':
      return `Type their numbers, as in "1 2". Enter: none, o: full answer, ${others}`
    case 'model-answer':
      return `${enter}, o: full answer, ${others}`
    case 'follow-up':
      return `Answer aloud. ${enter}, o: main answer, ${others}`
    case 'follow-up-answer':
    case 'full-answer':
    case 'summary':
      return `${enter}, ${others}`
  }
}

/** Returns undefined for anything else, so that a typo neither reveals an answer nor counts as a miss. */
function parseChoice(line: string, sitting: Sitting): SittingAction[] | undefined {
  if (line === '') return [{ kind: 'continue' }]
  if (line === 'o') return [{ kind: 'toggle-answer' }]
  if (line === 's') return [{ kind: 'skip', by: 1 }]
  if (line === 'q') return [{ kind: 'finish' }]
  const points = line.match(/[^\s,]/g)?.map((digit) => Number(digit) - 1)
  if (sitting.stage.kind !== 'key-points' || !points?.every((index) => getQuestion(sitting).keyPoints[index]))
    return undefined
  return [{ kind: 'tick', points }, { kind: 'continue' }]
}
