import { formatFullList } from '../../../common/format.ts'
import { quoteForShell } from '../../../common/quote-for-shell.ts'
import { UserError } from '../../../common/user-error.ts'
import { loadTrack } from '../../../course/track/load.ts'
import { requireWorkspace } from '../../../course/workspace/learner.ts'
import { watchChanges } from '../../../course/workspace/watch.ts'
import { explainAttack } from '../../../playground/challenges/explain-attack.ts'
import { judgeChallenge } from '../../../playground/challenges/judge.ts'
import { listChallenges } from '../../../playground/challenges/list.ts'
import { saveBreakingAttack } from '../../../playground/challenges/saved-attacks.ts'
import { createSimulator } from '../../../playground/challenges/search.ts'
import { checkRepair, findBreakingAttack, judgeRepair } from '../../../playground/repair/check-repair.ts'
import { openRepair, recordRepair } from '../../../playground/repair/open-repair.ts'
import { renderSuggestedCommand } from '../../../render/format/suggested-command.ts'
import { formatPath, wrap } from '../../../render/format/text.ts'
import { renderExplanation } from '../../../render/pictures/explanation/explanation.ts'
import { renderFixes, renderRepair } from '../../../render/print/repair-text.ts'
import { getExitCode } from '../../process/exit-code.ts'
import { openSandbox } from '../../programs/open-sandbox.ts'
import type { RepairInvocation } from './command.ts'

export async function run({ args: [slug = ''], options, context }: RepairInvocation): Promise<number> {
  const { style, signal, now, print } = context
  const challenges = await listChallenges(loadTrack())
  const { task } = challenges.find(({ spec }) => spec.slug === slug) ?? {}
  if (task === undefined) {
    const known = challenges.flatMap(({ spec }) => (spec.repair ? spec.slug : []))
    throw new UserError(
      'no-challenge',
      `No challenge is named "${slug}". You can repair ${formatFullList(known)}.`,
    )
  }
  const workspace = requireWorkspace(context)
  const opened = await openRepair(workspace, task, slug)
  if (options.attack) return (await import('./attack.ts')).runAttack(opened, workspace, context)
  if (options.hint) {
    print(...renderFixes(opened, style))
    return 0
  }
  const { file } = opened
  const sandbox = openSandbox(context)
  const toArgument = (path: string) => quoteForShell(formatPath(path, context.cwd))
  const suggest = (label: string, command: string) =>
    renderSuggestedCommand(label, `npx workbench ${command} --file ${toArgument(file)}`, style)
  const suggestOption = (label: string, option: string) =>
    renderSuggestedCommand(label, `npx workbench repair ${slug} ${option}`, style)

  let isAfterSave = false
  const check = async (): Promise<number> => {
    const repair = await openRepair(workspace, task, slug, { isAfterSave })
    isAfterSave = true
    print(...wrap(style.paint('title', `Repair: ${task.number} ${repair.spec.title}`), style.width))
    print(`Your copy: ${formatPath(file, context.cwd)}`, '')
    const result = await checkRepair(repair, { sandbox, now, signal })
    signal.throwIfAborted()
    print(...renderRepair(repair, result, style))
    const verdict = judgeRepair(result)
    recordRepair(workspace, repair, verdict, context.date())
    if (verdict === 'repaired') {
      print(...suggestOption('Attack it:', '--attack'))
      return 0
    }
    const attack = findBreakingAttack(result)
    if (attack) {
      const trace = await createSimulator(sandbox, attack.bundle, signal)(attack.plan)
      const judged = judgeChallenge(repair.grader, repair.spec, trace)
      if (judged.kind === 'won') {
        const explanation = await explainAttack(sandbox, attack.bundle, trace, judged.symptom)
        print(
          '',
          style.paint('title', 'Why the attack works'),
          ...renderExplanation(explanation, style, { hasHeadline: false }),
        )
      }
    }
    const saved =
      attack && saveBreakingAttack(workspace, { task: task.number, slug }, attack.author, attack.plan)
    const gradingCode = getExitCode(result.grading ? [result.grading.report] : [])
    const links = [
      ...(saved ? suggest('See the attack:', `replay ${toArgument(saved)}`) : []),
      // While the original flaw remains, the grading's likely cause would give away the fix.
      ...(gradingCode !== 0 && result.kind === 'built' && !attack
        ? suggest('See why it fails:', `grade ${task.number}`)
        : []),
      ...suggestOption('Show the fix:', '--hint'),
    ]
    print('', ...links)
    if (verdict === 'inconclusive') return getExitCode([{ verdict }])
    return attack ? 1 : gradingCode
  }

  if (!options.watch) return check()
  let exitCode = 1
  for await (const _ of watchChanges(file, signal)) {
    if (context.interactive) console.clear()
    try {
      exitCode = await check()
    } catch (error) {
      if (!(error instanceof UserError)) throw error
      context.notify(error.message)
    }
    if (context.isStdoutClosed()) break
    context.notify('Watching. Save to check again, or press Ctrl-C to quit.')
  }
  return exitCode
}
