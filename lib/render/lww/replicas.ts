import { isDeepStrictEqual } from 'node:util'
import { formatFullList } from '../../common/format.ts'
import type { LwwDemo } from '../../demos/lww/demo.ts'
import { findDroppedItems, type RaceStep } from '../../demos/lww/steps.ts'
import type { ConflictMode } from '../../rules/checks/store/versions.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { sanitize, wrap, wrapIndented } from '../format/text.ts'
import { formatVersion } from './format.ts'
import { describeRaceStep } from './steps.ts'

/** Each replica's state after the step, and the reason for any change. */
export function renderReplicas(
  demo: LwwDemo,
  step: RaceStep,
  mode: ConflictMode,
  { width, paint, symbols }: RenderOptions,
): string[] {
  const replicas = Object.entries(step.after[mode]).flatMap(([node, carts]) => {
    const tone = isDeepStrictEqual(carts, step.before[mode][node]) ? 'strong' : 'title'
    const versions = carts.map((cart) => formatVersion(cart, mode, demo.outcomes[mode]))
    return (versions.length === 0 ? ['nothing'] : versions).flatMap((version, index) =>
      wrapIndented(index === 0 ? `${node} has ` : '   and ', paint(tone, version), width),
    )
  })
  const lost = findDroppedItems(demo, step, mode)
  return [
    ...replicas,
    ...(lost.length === 0 ? [] : wrap(paint('bad', `${symbols.failed} ${formatFullList(lost)} lost`), width)),
    '',
    ...wrap(sanitize(describeRaceStep(step, demo)[mode]), width),
  ]
}
