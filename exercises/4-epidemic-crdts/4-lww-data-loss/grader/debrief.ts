import { type DebriefSpec, format, type Run } from '#checks'
import { formatVector } from '#stores'
import { getReads, returnsWrite } from './model.ts'
import { planCartRace } from './scenarios.ts'
import { getWrites } from './writes.ts'

export const debrief: DebriefSpec = {
  async measure({ run }) {
    const lww = summarize(await run(() => planCartRace('lww')))
    const vv = summarize(await run(() => planCartRace('vv')))
    const siblings = vv.versions.map(({ value, vc }) => `${value} ${formatVector(vc)}`)
    const lwwOutcome = describeLoss(lww)
    const vvOutcome = describeLoss(vv)
    return {
      summary:
        `Your store ${lwwOutcome} in lww mode, and ${vvOutcome} in vv mode. ` +
        'Neither write had seen the other, so neither vector dominates.',
      demo: 'lost-write',
      table: {
        columns: ['mode', 'acknowledged', 'read after healing', 'lost'].map((heading) => ({ heading })),
        rows: [
          ['lww', listValues(lww.acked), listValues(lww.versions), listValues(lww.lost)],
          ['vv', listValues(vv.acked), siblings.join(', ') || 'nothing', listValues(vv.lost)],
        ],
      },
      method: 'Two clients write to one cart, on opposite sides of a partition.',
      limitation:
        "vectors detect a conflict, but don't resolve it. " +
        'Every reader must know how to merge siblings, and a vector grows with each client that writes the key.',
    }
  },
}

function summarize(run: Run) {
  const acked = getWrites(run).filter(({ acknowledged }) => acknowledged !== undefined)
  const read = getReads(run).at(-1)
  const lost = acked.filter((write) => read === undefined || !returnsWrite(read, write))
  return { acked, versions: read?.versions ?? [], lost }
}

function describeLoss({ acked, lost }: ReturnType<typeof summarize>): string {
  if (lost.length > 0) return `lost ${format.list(lost.map(({ value }) => format.value(value)))}`
  return `kept ${acked.length === 2 ? 'both writes' : format.count(acked.length, 'write')}`
}

function listValues(versions: { value: unknown }[]): string {
  return versions.map(({ value }) => value).join(', ') || 'nothing'
}
