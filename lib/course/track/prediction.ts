/** The run that answers the question at the end of an Idea. The UI has a screen for each kind. */
export type Prediction =
  | { kind: 'problem' | 'table' | 'grading' }
  | { kind: 'gossip'; nodes: number; fanout: number }
  | { kind: 'comparison'; slug: string }

/** An Idea ends with a command, as in "To find out, run `npx workbench table 1.1 --reference`." */
const closingCommand = /\b(?:run|use)\s+`npx workbench ([^`]+)`\.$/

/** Returns undefined unless the Idea of `task` ends with a command that the UI can open. */
export function parsePrediction(idea: string, task: string): Prediction | undefined {
  const command = closingCommand.exec(idea)?.[1] ?? ''
  if (command === `replay ${task}-problem`) return { kind: 'problem' }
  if (command === `table ${task} --reference`) return { kind: 'table' }
  if (command === `grade ${task} --reference`) return { kind: 'grading' }
  const [, nodes, fanout] = /^table --nodes (\d+) --fanout (\d+)$/.exec(command) ?? []
  if (nodes) return { kind: 'gossip', nodes: Number(nodes), fanout: Number(fanout) }
  const [, slug] = /^compare ([a-z][a-z\d-]*)$/.exec(command) ?? []
  return slug ? { kind: 'comparison', slug } : undefined
}

/** The Idea as the UI shows it, with a key in place of the command. */
export const offerPredictionKey = (idea: string, key: string) =>
  idea.replace(closingCommand, `press \`${key}\`.`)
