import { Box, useIsScreenReaderEnabled } from 'ink'
import { formatDuration, formatExactTime } from '../../../common/format.ts'
import { countMoves, getRecoveryMs, listRecoveryActions } from '../../../playground/challenges/rules.ts'
import { sanitize } from '../../../render/format/text.ts'
import {
  describeAllowedFaults,
  describeChallengeVerdict,
  describeMoveCount,
} from '../../../render/wording/challenge-wording.ts'
import { Paragraph } from '../../kit/components/text.tsx'
import { type Theme, useTheme } from '../../kit/hooks/use-theme.ts'
import type { ChallengeState } from '../../kit/store/playground-services.ts'
import { listUserActions } from './action-log.ts'
import { getActionsKey, getClock, getVerdict, isClockRunning, type PlayState } from './state.ts'

type ChallengeProps = { play: PlayState; challenge: ChallengeState }

export function formatChallengeTitle(
  { play: { task }, challenge: { program, spec, solved } }: ChallengeProps,
  { symbols }: Theme,
): string {
  const owner = { own: 'your', solution: 'our', example: 'a flawed' }[program.kind]
  const flag = solved.includes(spec.slug) ? ` ${symbols.challenge}` : ''
  return `Challenge${flag}${symbols.separator}break ${owner} ${task.number}`
}

export function formatScore({ play, challenge }: ChallengeProps, { symbols }: Theme): string {
  return `moves ${countMoves(play.plan)}${symbols.separator}par ${challenge.par}`
}

/** The goal and the rules or, after a win, what happened and why. */
export function ChallengeBrief({ play, challenge }: ChallengeProps) {
  const { paint, symbols } = useTheme()
  const isScreenReader = useIsScreenReaderEnabled()
  const { spec, isDemo } = challenge
  const verdict = getVerdict(play)
  const renderWin = (moves: number, message: string) => {
    const score = describeMoveCount(moves)
    const changes = play.history.length > 0 ? ', with your changes,' : ''
    const title = isDemo
      ? paint('strong', `Our solution${changes} wins ${score}.`)
      : paint('fresh', `${symbols.passed} Broken ${score}.`)
    const source = spec.source ? [`${spec.source.title}: ${paint('accent', spec.source.url)}`] : []
    // For a buggy program of ours, Why needs its rows for the faulty code.
    const hasLesson = !(spec.program && play.tab === 'Why')
    return [`${title} ${sanitize(message)}`, ...(hasLesson ? [spec.lesson, ...source] : [])]
  }
  const paragraphs =
    verdict?.kind === 'won'
      ? renderWin(verdict.moves, verdict.symptom.message)
      : [`${paint('strong', spec.goal)} ${describeAllowedFaults(spec)}`]
  return (
    <Box flexDirection="column" flexShrink={0} paddingX={1}>
      {paragraphs.map((text) => (
        <Paragraph key={text}>{text}</Paragraph>
      ))}
      {isScreenReader && <Paragraph>{`The cluster has ${play.plan.nodes.length} nodes.`}</Paragraph>}
    </Box>
  )
}

/** The verdict of a miss, or else what to do next. It never says how to meet the goal. */
export function suggestChallengeAction({ play, challenge }: ChallengeProps): string {
  const { spec, isDemo, isJudging, winningActions } = challenge
  const verdict = getVerdict(play)
  const recovery = formatDuration(getRecoveryMs(spec))
  if (verdict?.kind === 'won')
    return isDemo ? 'The Actions tab lists the steps. Type :retry to try it yourself.' : ''
  if (verdict)
    return `Goal not met. ${sanitize(describeChallengeVerdict(verdict))} Type :retry for a fresh start.`
  if (isDemo) return 'Playing an attack. Space pauses, g skips to the end, and :retry starts over.'
  if (isJudging) return `The cluster gets ${recovery} to recover.`
  if (winningActions === getActionsKey(play))
    return 'Your moves meet the goal, and your win is saved. Press g to see it.'
  if (play.tab === 'Program') return 'Read the program, and then press tab to attack it.'
  if (getClock(play) < play.reached - 1) return 'Rewound. A new action replaces the later ones.'
  const last = listUserActions(play).at(-1)
  if (last === undefined)
    return `Each fault is a move, and par is our best score. Requests are free. ${spec.note ?? ''}`.trim()
  const elapsedMs = getClock(play) - last.at
  const clock =
    isClockRunning(play) || elapsedMs > 1
      ? `Last action ${formatExactTime(elapsedMs)} ago.`
      : 'Space lets time pass.'
  const healing = listRecoveryActions(spec, play.plan).length > 0 ? 'ends the faults, ' : ''
  return `${clock} g ${healing}waits ${recovery} and checks the goal.`
}
