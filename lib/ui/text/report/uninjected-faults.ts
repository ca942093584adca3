import type { UninjectedFaults } from '../../../grading/report/report.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { wrap } from '../../format/text.ts'

/** Warns that a real-time result says nothing about these faults. */
export function renderUninjectedFaults(faults: UninjectedFaults, { width }: RenderOptions): string[] {
  if (faults.length === 0) return []
  const reasons = faults.map((fault) => descriptions[fault]).join(' ')
  return wrap(`${reasons} To test every fault, simulate a JavaScript, TypeScript or Go source file.`, width)
}

const descriptions: Record<UninjectedFaults[number], string> = {
  pause: "Pauses weren't injected, because Windows has no signal that pauses a process.",
  'clock-skew': "Clock skew wasn't injected, because processes share the machine's clock.",
  'crash-after-sending': "Crashes between two sends weren't injected, because they need exact timing.",
}
