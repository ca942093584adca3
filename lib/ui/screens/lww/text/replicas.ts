import type { LwwDemo } from '../../../../demos/lww/demo.ts'
import type { RaceStep } from '../../../../demos/lww/steps.ts'
import type { ConflictMode } from '../../../../grading/checks/versions/versions.ts'
import type { RenderOptions } from '../../../format/render-options.ts'
import { sanitize, wrap, wrapIndented } from '../../../format/text.ts'
import { formatVersions } from './format.ts'
import { describeRaceStep } from './steps.ts'

/** Each replica's state after the step, and the reason for any change. */
export function renderReplicas(
  demo: LwwDemo,
  step: RaceStep,
  mode: ConflictMode,
  { width, paint, symbols }: RenderOptions,
): string[] {
  const replicas = Object.entries(step.after[mode]).flatMap(([node, names]) => {
    const previous = step.before[mode][node] ?? []
    const versions = sanitize(formatVersions(names, mode, demo.outcomes[mode]))
    const losses = findDroppedWrites(demo, step, mode)
      .filter((name) => previous.includes(name))
      .map((name) => paint('bad', `  ${symbols.failed} ${name} lost`))
    const tone = names.join() === previous.join() ? 'strong' : 'fresh'
    return wrapIndented(`${node} has `, paint(tone, versions) + losses.join(''), width)
  })
  return [...replicas, '', ...wrap(sanitize(describeRaceStep(step, demo)[mode]), width)]
}

/** The names of the acknowledged writes that this step loses. */
export function findDroppedWrites({ outcomes }: LwwDemo, step: RaceStep, mode: ConflictMode): string[] {
  return outcomes[mode].writes
    .filter(({ outcome }) => outcome.kind === 'lost' && outcome.at === step.at)
    .map(({ name }) => name)
}
