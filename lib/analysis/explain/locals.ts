import { groupBy } from '../../common/collections.ts'
import type { LocalValue } from '../../runtime/program/code-recording.ts'

/**
 * One value for each of a call's locals. A loop's values all come from one pass: the first with a value that matches a test,
 * tried in order. Without such a pass, a local whose value varied is left out.
 */
export function selectLocals(locals: LocalValue[], tests: ((value: string) => boolean)[]): LocalValue[] {
  const entries = locals.map((local, index) => ({ ...local, index }))
  const sites = [...groupBy(entries, ({ name, line }) => `${line.line} ${line.file} ${name}`).values()]
  const varies = (site: LocalValue[]) => site.some(({ value }) => value !== site[0]?.value)
  const varying = sites.filter(varies).flat()
  const [anchor] = tests.flatMap((test) => varying.find(({ value }) => value && test(value)) ?? [])
  if (anchor === undefined) return sites.flatMap((site) => (varies(site) ? [] : site[0]))
  const countUpToAnchor = (site: typeof entries) => site.filter(({ index }) => index <= anchor.index).length
  // Every pass starts by setting the loop's variable, which is the first local that is still being set once the anchor is.
  const anchorStart = Number(sites.find((site) => site.includes(anchor))?.[0].index)
  const starts = sites.find((site) => varies(site) && site.some(({ index }) => index > anchorStart)) ?? []
  const pass = countUpToAnchor(starts)
  const from = starts[pass - 1]?.index ?? 0
  const to = starts[pass]?.index ?? Infinity
  return sites.flatMap((site) => {
    const isOutside = site[0].index < Number(starts[0]?.index)
    const values = isOutside ? site : site.filter(({ index }) => from <= index && index < to)
    const [first] = values
    return first === undefined || varies(values) ? [] : first
  })
}
