import type { LwwDemo } from '../../../demos/lww/demo.ts'
import type { RaceStep } from '../../../demos/lww/steps.ts'
import { capitalize, formatFullList } from '../../../grading/checks/format.ts'
import { formatVersion, formatVersions, strategyNames } from '../../text/lww/format.ts'
import { describeRaceStep } from '../../text/lww/steps.ts'
import { padEnd, wrap, wrapIndented } from '../../text/text.ts'
import type { ScreenContext } from '../screen-view.ts'
import type { LwwState } from './state.ts'

type Mode = keyof LwwDemo['outcomes']

// What both stores hold after a step of the race, in as many ways as there are sizes of a screen.

/** Both stores, and below each what came of the step and why. `airy`: with empty lines between. */
export function storesAndWhy(
  demo: LwwDemo,
  step: RaceStep,
  look: 'beside' | 'stacked' | 'short',
  { width, airy }: { width: number; airy: boolean },
  tools: ScreenContext,
): string[] {
  const { lww, vv } = describeRaceStep(step, demo)
  const store = (mode: Mode) => storeLines(demo, step, mode, width, tools)
  switch (look) {
    case 'beside': {
      const half = halfOf(width)
      const why = besides(wrap(lww, half), wrap(vv, half), half)
      return [...storesOf(demo, step, true, width, tools), ...(airy ? [''] : []), ...why]
    }
    case 'stacked':
      return [...store('lww'), ...wrap(lww, width), '', ...store('vv'), ...wrap(vv, width)]
    case 'short':
      return modes.flatMap((mode) => wrap(`${shortNames[mode]}: ${{ lww, vv }[mode]}`, width))
  }
}

/** Both stores alone. */
export function storesOf(
  demo: LwwDemo,
  step: RaceStep,
  beside: boolean,
  width: number,
  tools: ScreenContext,
): string[] {
  const store = (mode: Mode, room: number) => storeLines(demo, step, mode, room, tools)
  if (!beside) return [...store('lww', width), '', ...store('vv', width)]
  const half = halfOf(width)
  return besides(store('lww', half), store('vv', half), half)
}

/** A line for each store, with the names of what its replicas hold and no more. */
export function shortStores({ demo, steps }: NonNullable<LwwState['race']>, at: number): string[] {
  const held = steps[at]?.after
  const names = Object.values(shortNames)
  const column = Math.max(...names.map((name) => name.length)) + 2
  return modes.map((mode) => {
    const replicas = Object.entries(held?.[mode] ?? {}).map(
      ([node, its]) => `${node} ${its.join('|') || formatVersions([], mode, demo.outcomes[mode])}`,
    )
    return padEnd(shortNames[mode], column) + replicas.join('  ')
  })
}

export function spokenStore({ outcomes }: LwwDemo, step: RaceStep, mode: Mode): string {
  const held = Object.entries(step.after[mode]).map(
    ([node, names]) =>
      `${node} holds ${formatFullList(names.map((name) => formatVersion(name, mode, outcomes[mode]))) || 'nothing'}`,
  )
  return `${capitalize(strategyNames[mode])}: ${held.join('; ')}.`
}

function storeLines(
  { outcomes }: LwwDemo,
  { after, before }: RaceStep,
  mode: Mode,
  width: number,
  { paint, symbols }: ScreenContext,
): string[] {
  const outcome = outcomes[mode]
  const replicas = Object.entries(after[mode]).flatMap(([node, names]) => {
    const had = before[mode][node] ?? []
    const isNew = names.join(' ') !== had.join(' ')
    const text = `${node}  ${formatVersions(names, mode, outcome)}`
    const gone = outcome.writes.filter(
      ({ name, fate }) => fate.kind === 'lost' && had.includes(name) && !names.includes(name),
    )
    const lost = gone.map(({ name }) => paint('bad', `  ${symbols.failed} ${name} dropped`)).join('')
    return wrapIndented(
      isNew ? `${symbols.pointer} ` : '  ',
      (isNew ? paint('fresh', text) : text) + lost,
      width,
    )
  })
  return [paint('title', capitalize(strategyNames[mode])), ...replicas]
}

function besides(left: string[], right: string[], half: number): string[] {
  return Array.from(
    { length: Math.max(left.length, right.length) },
    (_, row) => `${padEnd(left[row] ?? '', half)}${gap}${right[row] ?? ''}`,
  )
}

/** Of two columns; wider ones than can be read with ease there are none. */
function halfOf(width: number): number {
  return Math.min(60, Math.floor((width - gap.length) / 2))
}

const modes: readonly Mode[] = ['lww', 'vv']
const shortNames: { [mode in Mode]: string } = { lww: 'last writer', vv: 'vectors' }
const gap = '    '
