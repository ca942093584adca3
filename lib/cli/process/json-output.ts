import type { Step } from '../../rules/checks/steps.ts'

/** Several commands print steps, and this field matters only to our own diagrams. */
const layoutHint = 'restatesMessage' satisfies keyof Step
const timeField = /^(at|from|to|\w+At)$/
/** These hold a program's own data, in which a field name can mean anything. */
const dataField = /^(value|body|request|reply)$/

/** The output of `--json`. The negative times of a run's startup become 0. */
export function formatJsonOutput(output: unknown): string {
  const programData = new WeakSet<object>()
  function replace(this: object, key: string, value: unknown): unknown {
    if (programData.has(this) || dataField.test(key)) {
      if (typeof value === 'object' && value !== null) programData.add(value)
      return value
    }
    if (key === layoutHint) return undefined
    return typeof value === 'number' && value < 0 && timeField.test(key) ? 0 : value
  }
  return JSON.stringify(output, replace, 2)
}
