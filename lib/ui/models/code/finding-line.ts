import { maxBy } from '../../../common/collections.ts'
import type { CodeLine, CodeStep, SourceOutlines } from '../../../runtime/program/code-recording.ts'
import type { RunViewerState } from '../viewer/viewer-state.ts'
import { findStateVariable, getFollowedValue, involvesValue, listEdits } from './edits.ts'
import { findFunction } from './enclosing-function.ts'
import { type CodeFinding, isMisassigned } from './finding.ts'
import { findChangingLine, listMutatingLines } from './mentions.ts'

type NodeCode = {
  sources: { [file: string]: string[] }
  outlines: SourceOutlines | undefined
  steps: CodeStep[]
}

/**
 * Where to show a finding: at its send or its wrong write, or else where the function that works on the state stopped.
 * The step's very last line says less, because it's often a reply or a comparison helper.
 */
export function locateFinding(
  viewer: RunViewerState,
  finding: CodeFinding,
  { sources, outlines, steps }: NodeCode,
): CodeLine | undefined {
  if (finding.line) return finding.line
  const { step } = finding
  const edits = listEdits(steps).filter((recorded) => recorded.step === step)
  const ofValue = edits.findLast(({ edit }) => involvesValue(edit, getFollowedValue(viewer)))
  if (finding.kind === 'wrong-state' && ofValue?.line) return ofValue.line
  // The write wasn't stored here, so its wrong timestamp or vector shows only in the reply.
  const reply = isMisassigned(finding) && step.sends.at(-1)?.line
  if (reply) return reply
  const variable = findStateVariable(viewer, steps)
  if (variable !== undefined && !step.changes.some(({ path }) => path[0] === variable)) {
    const refusal = findRefusal({ sources, outlines, steps }, step, variable)
    if (refusal) return refusal
  }
  const anchor = variable === undefined ? ofValue?.line : findChangingLine(sources, step, variable)
  if (anchor === undefined) return step.end?.line ?? step.lines.at(-1)
  const body = findBody(outlines, anchor)
  if (body === undefined) return anchor
  return (
    step.lines.findLast(
      ({ file, line }) => file === anchor.file && anchor.line <= line && line <= body.last,
    ) ?? anchor
  )
}

/** The last line that ran on the way to a write to `variable`, in a function that the step entered. */
export function findRefusal(code: NodeCode, step: CodeStep, variable: string): CodeLine | undefined {
  const writes = listMutatingLines(code.sources, variable)
  const findStart = ({ file, line }: CodeLine) => findFunction(code, file, line).first
  return step.lines.findLast((ran) =>
    writes.some(
      (write) => write.file === ran.file && ran.line <= write.line && findStart(write) === findStart(ran),
    ),
  )
}

function findBody(outlines: SourceOutlines | undefined, { file, line }: CodeLine) {
  const around = outlines?.[file]?.functions.filter(({ first, last }) => first < line && line <= last)
  return maxBy(around ?? [], ({ first }) => first)
}
