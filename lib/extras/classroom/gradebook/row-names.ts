import { groupBy } from '../../../common/collections.ts'
import { sanitize } from '../../../render/format/text.ts'
import type { ClassLearner } from '../intake/learners.ts'
import type { ClassManifest } from '../records/records.ts'

/** Takes a row's Student and ID cells. Returns undefined unless exactly one learner fits. */
export type LearnerFinder = (name: string, id: string) => ClassLearner | undefined

/** A row may have a learner's earlier name, and a spreadsheet may have saved it as a number or in a legacy encoding. */
export function indexLearners(learners: ClassLearner[], manifest: ClassManifest): LearnerFinder {
  const exported = groupBy(manifest.entries, ({ id }) => id)
  const spellings = learners.flatMap((learner) => {
    const earlier = learner.entries
      .flatMap((entry) => [entry, ...(entry.role ? [] : (exported.get(entry.id) ?? []))])
      .flatMap(({ name, prefix, account }) => [
        name,
        prefix + name,
        account ? `${name} (${account.id})` : name,
      ])
    return [...new Set([learner.name, ...earlier])].map((name) => ({ learner, name: removeEscapes(name) }))
  })
  const byRemains = groupBy(spellings, ({ name }) => getRemains(name))
  const byName = new Map(learners.map((learner) => [learner.name, learner]))
  return (cell, id) => {
    const text = removeEscapes(cell)
    const isLossy = /[?\uFFFD]|^\d+$/.test(text)
    const matches = byRemains.get(getRemains(text))?.filter(({ name }) => isLossy || name === text) ?? []
    const all = [...new Set(matches.map(({ learner }) => learner))]
    const fitting = all.length === 1 ? all : all.filter((learner) => hasId(learner, id))
    return byName.get(cell) ?? (fitting.length === 1 ? fitting[0] : undefined)
  }
}

/** `renderCsv` adds apostrophes and spaces to a cell that looks like a formula or a command. */
const removeEscapes = (name: string): string => sanitize(name).normalize().replace(/['\s]/g, '')

/** The part of a name that any spreadsheet keeps. */
const getRemains = (name: string): string => name.replace(/^0+(?=\d+$)/, '').replace(/([^ -~]|\?)+/g, '?')

export const hasId = ({ account, entries }: ClassLearner, cell: string): boolean =>
  [account, ...entries.map((entry) => entry.account)].some((known) => known && isSameId(known.id, cell))

/** A spreadsheet drops leading zeros or adds decimals, and Excel rounds a long number, as in 1.23457E+13. */
export function isSameId(id: string, cell: string): boolean {
  const decimals = /^\d[.,]?(\d*)E\+\d+$/.exec(cell)?.[1]?.slice(0, 20)
  if (decimals === undefined)
    return cell === id || (cell !== '' && cell.replace(/[.,]0+$/, '') === id.replace(/^0+/, ''))
  return Number(Number(id).toExponential(decimals.length)) === Number(cell.replace(',', '.'))
}
