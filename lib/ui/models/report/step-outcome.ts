import { formatFullList, formatTime, pluralize } from '../../../common/format.ts'
import type { StateChange, Step } from '../../../grading/checks/steps.ts'
import type { Symbols } from '../../format/symbols.ts'
import { truncate } from '../../format/text.ts'

const maxKeyWidth = 24
const maxValueWidth = 40

const counterfactuals = {
  delivered: 'If this message had arrived, the run would pass.',
  lost: 'If this message had been lost, the run would pass.',
  removed: 'Without this fault, the run would pass.',
}

/** What the grader found out about a step by rerunning the failure. Empty for most steps. */
export function describeOutcome(step: Step, symbols: Symbols): string {
  return `${describeEffect(step, symbols)} ${step.passesIf ? counterfactuals[step.passesIf] : ''}`.trim()
}

function describeEffect({ effect, source }: Step, symbols: Symbols): string {
  if (effect === undefined) return ''
  const subject = effect.at === undefined ? effect.node : `At ${formatTime(effect.at)}, ${effect.node}`
  if (effect.kind === 'unchanged') {
    const { file, line } = effect.lastLine
    const place = file === source?.file ? `line ${line}` : `${file}:${line}`
    return `${subject} handled it, changed no variable, and finished at ${place}.`
  }
  const changes = formatFullList(effect.changes.map((change) => describeChange(change, symbols)))
  return `${subject} ${changes}${effect.omitted > 0 ? ` (and ${pluralize(effect.omitted, 'more change')})` : ''}.`
}

function describeChange({ path, from, to, isMember }: StateChange, { arrows, ellipsis }: Symbols): string {
  const name = path.map((key) => truncate(key, maxKeyWidth, ellipsis)).join('.')
  const [before, after] = [from, to].map((text) => text && truncate(text, maxValueWidth, ellipsis))
  if (after === undefined) return isMember ? `removed ${before} from ${name}` : `deleted ${name}`
  if (before === undefined) return isMember ? `added ${after} to ${name}` : `set ${name} to ${after}`
  return `changed ${name}: ${before} ${arrows.right} ${after}`
}
