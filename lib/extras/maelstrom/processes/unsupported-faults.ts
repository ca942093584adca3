import type { UninjectedFaults } from '../../../report/report.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'

export type UnsupportedFault = UninjectedFaults[number]

/**
 * The faults that only the simulator can inject. Processes share the machine's clock, they can't be crashed precisely
 * between two sends, and Windows has no SIGSTOP.
 */
export function listUnsupportedFaults(platform: NodeJS.Platform): UnsupportedFault[] {
  return [...(platform === 'win32' ? ['pause' as const] : []), 'clock-skew', 'crash-after-sending']
}

export function hasFault({ faults, skew = {} }: Plan, fault: UnsupportedFault): boolean {
  if (fault !== 'clock-skew') return faults.some(({ kind }) => kind === fault)
  return Object.values(skew).some((ms) => ms !== 0) || faults.some(({ kind }) => kind === 'clock-step')
}

/** The caller must tell the user which faults were left out. */
export function removeUnsupportedFaults({ skew: _, ...plan }: Plan, platform: NodeJS.Platform): Plan {
  const kinds: string[] = [...listUnsupportedFaults(platform), 'clock-step']
  return { ...plan, faults: plan.faults.filter(({ kind }) => !kinds.includes(kind)) }
}
