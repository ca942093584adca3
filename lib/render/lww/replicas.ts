import { isDeepStrictEqual } from 'node:util'
import { formatFullList } from '../../common/format.ts'
import type { LwwDemo } from '../../demos/lww/demo.ts'
import { findDroppedItems, type RaceScene } from '../../demos/lww/scenes.ts'
import type { ConflictMode } from '../../rules/checks/store/versions.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { sanitize, wrap, wrapIndented } from '../format/text.ts'
import { formatVersion } from './format.ts'
import { describeRaceScene } from './scenes.ts'

/** Each replica's state after the scene, and the reason for any change. */
export function renderReplicas(
  demo: LwwDemo,
  scene: RaceScene,
  mode: ConflictMode,
  { width, paint, symbols }: RenderOptions,
): string[] {
  const replicas = Object.entries(scene.after[mode]).flatMap(([node, carts]) => {
    const tone = isDeepStrictEqual(carts, scene.before[mode][node]) ? 'strong' : 'title'
    const versions = carts.map((cart) => formatVersion(cart, mode, demo.outcomes[mode]))
    return (versions.length === 0 ? ['nothing'] : versions).flatMap((version, index) =>
      wrapIndented(index === 0 ? `${node} has ` : '   and ', paint(tone, version), width),
    )
  })
  const lost = findDroppedItems(demo, scene, mode)
  return [
    ...replicas,
    ...(lost.length === 0 ? [] : wrap(paint('bad', `${symbols.failed} ${formatFullList(lost)} lost`), width)),
    '',
    ...wrap(sanitize(describeRaceScene(scene, demo)[mode]), width),
  ]
}
