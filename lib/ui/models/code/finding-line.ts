import { maxBy } from '../../../common/collections.ts'
import type { CodeLine, CodeStep, SourceOutlines } from '../../../runtime/program/code-recording.ts'
import type { RunViewerState } from '../viewer/viewer-state.ts'
import { findStateVariable, getFollowedValue, involvesValue, listEdits } from './edits.ts'
import type { CodeFinding } from './finding.ts'
import { findChangingLine } from './mentions.ts'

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
  const variable = findStateVariable(viewer, steps)
  const anchor = variable === undefined ? ofValue?.line : findChangingLine(sources, step, variable)
  if (anchor === undefined) return step.end?.line ?? step.lines.at(-1)
  const around = outlines?.[anchor.file]?.functions.filter(
    ({ first, last }) => first < anchor.line && anchor.line <= last,
  )
  const body = maxBy(around ?? [], ({ first }) => first)
  if (body === undefined) return anchor
  return (
    step.lines.findLast(
      ({ file, line }) => file === anchor.file && anchor.line <= line && line <= body.last,
    ) ?? anchor
  )
}
