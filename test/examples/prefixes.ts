import { evaluateRun, isRequiredFailure } from '../../lib/grading/evaluate/evaluate.ts'
import { Run } from '../../lib/rules/checks/run.ts'
import type { Grader } from '../../lib/rules/grader/grader.ts'
import { createRng } from '../../lib/simulator/random.ts'
import { createCutoffEnd } from '../../lib/simulator/trace/event.ts'
import type { Trace } from '../../lib/simulator/trace/trace.ts'

/** Half of the cuts are next to a change of state or a reply, where a handler is only partly recorded. */
function* listPrefixes(trace: Trace) {
  const { events } = trace
  const rng = createRng(1, trace.plan.scenario)
  const pick = <Item>(items: Item[]) => items[Math.floor(rng() * items.length)]
  const effects = events.filter(
    (event) => 'value' in event || (event.kind === 'send' && event.dest.startsWith('c')),
  )
  const count = Math.max(2, Math.min(40, 30_000 / events.length))
  for (let cut = 0; cut < count; cut++) {
    const { id = 0 } = pick(cut % 2 === 0 ? effects : events) ?? {}
    const prefix = events.slice(0, id + 1 + Math.floor(3 * rng()))
    yield { ...trace, events: prefix, end: createCutoffEnd('messages', 0, prefix.at(-1)?.at ?? 0) }
  }
}

/** A check that judges partial runs can fail a program that a limit has stopped, so it must never fail a correct one. */
export function listPrefixFailures(grader: Grader, trace: Trace): string[] {
  const failures = new Set<string>()
  for (const prefix of listPrefixes(trace))
    for (const { check } of evaluateRun(grader, new Run(prefix)).findings.filter(isRequiredFailure))
      failures.add(`${check.id} in ${trace.plan.scenario} after ${prefix.events.length} events`)
  return [...failures]
}
