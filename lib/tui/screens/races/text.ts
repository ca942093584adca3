import { basename } from 'node:path'
import { paintCodeSpans } from '../../../render/format/paint.ts'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import { hardWrap, joinParagraphs, sanitize, wrap, wrapIndented } from '../../../render/format/text.ts'
import { dataRaceVerdict } from '../../../render/wording/verdict-wording.ts'
import { explainDataRace } from '../../../report/data-race.ts'
import type { RaceCheckStage, RaceCheckState } from '../../kit/store/race-check.ts'
import { getReport } from '../run/state.ts'
import type { TaskState } from '../task/state.ts'
import { listOwnAccesses } from './state.ts'

const stageTexts: Record<RaceCheckStage, string> = {
  building: "Step 1 of 2: building your program with Go's race detector. The first build can take a minute.",
  running: 'Step 2 of 2: sending bursts of requests to its nodes, for about 3 s.',
}

export function renderRaceCheck(check: RaceCheckState, file: string, style: RenderOptions): string[] {
  const sandboxNote =
    "This check runs your program as real processes, outside the sandbox. It doesn't affect your pass."
  return joinParagraphs([...renderStatus(check, file, style), wrap(sandboxNote, style.width)])
}

function renderStatus({ status }: RaceCheckState, file: string, style: RenderOptions): string[][] {
  const { width, paint, symbols } = style
  const format = (text: string): string[] =>
    sanitize(text)
      .split('\n')
      .flatMap((line) => wrap(paintCodeSpans(line, paint), width))
  switch (status.kind) {
    case 'checking':
      return [format(stageTexts[status.stage])]
    case 'stopped':
      return [format('The check was stopped, because your program changed.')]
    case 'unfinished':
      return [wrap(paint('warn', "Data races weren't checked."), width), format(status.message)]
    case 'no-race':
      return [
        format(status.message),
        format('It sees only the code that ran, so your program may still have a race.'),
      ]
    case 'race': {
      const { fatalError, frame = '' } = explainDataRace(status.race, file)
      const headline = paint('strong', paint('bad', `${symbols.failed} ${dataRaceVerdict}`))
      const lines = frame === '' ? [] : sanitize(frame).split('\n')
      return [
        [...wrap(headline, width), ...wrapIndented('  ', sanitize(fatalError), width)],
        lines.flatMap((line) => hardWrap(line, width)),
      ]
    }
  }
}

/** What a pass says about races, and what the key does. It's on every tab, because the key starts the program at once. */
export function describeRaces(task: TaskState, { paint, symbols }: Omit<RenderOptions, 'width'>): string {
  const key = paint('title', 'R')
  const again = `${key} checks again, outside the sandbox.`
  const status = task.raceCheck?.isOutdated ? undefined : task.raceCheck?.status
  if (status?.kind === 'race') {
    const [access] = listOwnAccesses(task)
    const location = access ? ` at ${sanitize(basename(access.file))}:${access.line}` : ''
    return `${paint('bad', `${symbols.failed} Go reported a data race${location}.`)} ${again}`
  }
  // `grade --race` saves its outcome with the result.
  const wasChecked = !task.isOutdated && getReport(task.run)?.notes?.some(({ id }) => id === 'no-race')
  if (status?.kind === 'no-race' || wasChecked) return `The race detector saw no race. ${again}`
  return `${paint('warn', "Data races weren't checked.")} ${key} checks, running your code outside the sandbox.`
}
