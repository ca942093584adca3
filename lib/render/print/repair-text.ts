import { formatDuration, formatFullList, pluralize } from '../../common/format.ts'
import type { ChallengeVerdict } from '../../playground/challenges/judge.ts'
import type { ChallengeSearch } from '../../playground/challenges/search.ts'
import { judgeRepair, mayHaveFlaw, type RepairResult } from '../../playground/repair/check-repair.ts'
import type { Repair } from '../../playground/repair/open-repair.ts'
import { findLeadingCheck, type Report } from '../../report/report.ts'
import type { MoveKind } from '../../rules/grader/challenge.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { noVerdictGlyph } from '../format/symbols.ts'
import { sanitize, wrap, wrapIndented } from '../format/text.ts'
import { describeFixes, describeMoveCount, formatWait } from '../wording/challenge-wording.ts'
import { renderFatalError } from './report-text.ts'

const limitAdvice = 'Your copy does more work than we can simulate. Send fewer or smaller messages.'

type StageLine = { status: 'passed' | 'failed' | 'unknown' | 'pending'; title: string; detail?: string }

/** The three stages of a repair, or else its build error. Without a `result`, no stage has finished. */
export function renderRepair(
  { task, spec, attacks }: Repair,
  result: RepairResult | undefined,
  style: RenderOptions,
  { showsFix = false } = {},
): string[] {
  const { paint, symbols, width } = style
  if (result?.kind === 'build-error')
    return [
      paint('bad', `${symbols.failed} Your copy doesn't build`),
      ...renderFatalError(result.grading.report, style),
    ]
  const glyphs = {
    passed: paint('good', symbols.passed),
    failed: paint('bad', symbols.failed),
    unknown: paint('warn', noVerdictGlyph),
    pending: paint('quiet', symbols.empty),
  }
  const showsCheck = showsFix || !mayHaveFlaw(result)
  const stages = [
    describeReplay(result?.replay.verdict, attacks.length),
    describeGrading(task.number, result?.grading?.report, showsCheck),
    describeSearch(result?.search),
  ]
  const { lesson, source } = spec
  const flaw = source ? `${lesson} ${paint('accent', source.url)}` : lesson
  return [
    ...stages.flatMap(({ status, title, detail }) => [
      ...wrapIndented(`${glyphs[status]} `, paint(status === 'pending' ? 'quiet' : 'strong', title), width),
      ...(detail ? wrapIndented('  ', sanitize(detail), width) : []),
    ]),
    '',
    ...(result && judgeRepair(result) === 'repaired'
      ? [paint('fresh', 'Repaired, unless you can break it.')]
      : wrap(`${paint('warn', 'The original flaw:')} ${flaw}`, width)),
  ]
}

export const renderFixes = ({ spec }: Repair, { paint, width }: RenderOptions) =>
  wrap(`${paint('warn', 'The fix:')} ${describeFixes(spec)}`, width)

function describeReplay(verdict: ChallengeVerdict | undefined, count: number): StageLine {
  const attacks = count === 1 ? 'your attack' : `your ${count} attacks`
  if (verdict === undefined) return { status: 'pending', title: `Replay ${attacks}` }
  if (verdict.kind === 'survived') return { status: 'passed', title: `Your copy survives ${attacks}` }
  if (verdict.kind === 'stopped' && verdict.isOurLimit)
    return { status: 'unknown', title: 'Your attack has no verdict', detail: limitAdvice }
  const titles = {
    won: 'Your attack still breaks your copy',
    stopped: 'Your copy threw, hung or caused a message storm under your attack',
    illegal: "Your saved attack isn't valid, so win the challenge again",
  }
  return {
    status: 'failed',
    title: titles[verdict.kind],
    ...(verdict.kind === 'won' && { detail: verdict.symptom.message }),
  }
}

function describeGrading(task: string, report: Report | undefined, showsCheck: boolean): StageLine {
  if (report === undefined) return { status: 'pending', title: `Grade it on task ${task}` }
  if (report.verdict === 'passed') return { status: 'passed', title: `It passes task ${task}` }
  const check = findLeadingCheck(report)
  const detail = report.fatalError || `${check?.name}: ${check?.message}`
  return report.verdict === 'inconclusive'
    ? { status: 'unknown', title: `It has no verdict on task ${task}`, detail }
    : { status: 'failed', title: `It fails task ${task}`, ...(showsCheck && { detail }) }
}

const faultNames: Record<MoveKind, string> = {
  crash: 'crashes',
  restart: 'restarts',
  partition: 'partitions',
  drop: 'dropped messages',
  skew: 'clock changes',
}

function describeSearch(search: ChallengeSearch | undefined): StageLine {
  if (search === undefined) return { status: 'pending', title: 'Search for a new attack' }
  switch (search.kind) {
    case 'found':
      return {
        status: 'failed',
        title: `Our search broke it ${describeMoveCount(search.par)}`,
        detail: search.symptom.message,
      }
    case 'stopped':
      return { status: 'failed', title: 'It threw, hung or caused a message storm under one of our attacks' }
    case 'inconclusive':
      return { status: 'unknown', title: 'Our search has no verdict', detail: limitAdvice }
    case 'not-found': {
      const faultList = formatFullList(search.faults.map((move) => faultNames[move]))
      const faults =
        search.faults.length === 0
          ? 'It used no faults.'
          : `It used ${faultList}, with at most ${pluralize(search.maxMoves, 'fault')} per attack.`
      const pauses =
        search.longestPauseMs > 0
          ? ` Some attacks also paused every node for up to ${formatWait(search.longestPauseMs)}, ` +
            'which tests deadlines, but not counts of retries or rounds.'
          : ''
      const unfinished =
        search.unfinished > 0
          ? ` It left out ${pluralize(search.unfinished, 'other attack')}, as too large to simulate.`
          : ''
      return {
        status: 'passed',
        title: 'Our search found no new attack',
        detail:
          `It tried ${pluralize(search.attackCount, 'attack')}. ` +
          `${faults}${unfinished} The nodes ran for at most ${formatDuration(search.longestMs)}, ` +
          `so the search can miss a limit that takes longer to reach.${pauses} ` +
          "Finding no attack isn't a proof.",
      }
    }
  }
}
