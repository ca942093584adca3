import type { CheckResult, Report } from '../../lib/report/report.ts'
import { step } from '../../lib/rules/checks/steps.ts'

export function createCheck(id: string, name: string, overrides: Partial<CheckResult> = {}): CheckResult {
  return { id, name, status: 'passed', required: true, message: '', ...overrides }
}

const delivered = createCheck('delivered', 'Every value reaches every node and stays', {
  message: '20 values on 25 nodes, each within 80 ms.',
})
const lean = createCheck('lean', 'Exactly 2E−(n−1) forwards per value', { required: false })

export const passedReport: Report = {
  task: '1.1',
  slug: 'basic-broadcast',
  file: '/home/ada/gossip-workspace/1-naive-broadcast/1-basic-broadcast.ts',
  programHash: '5f2b',
  verdict: 'passed',
  fatalError: '',
  stars: 1,
  durationMs: 412.3,
  checks: [
    delivered,
    createCheck('answered', 'Every request gets a reply'),
    createCheck('along-edges', 'Messages run along edges of the topology'),
    { ...lean, message: '7 on the ring of 6.' },
  ],
  mistakes: [],
  metrics: { serverMessages: 1204, msgsPerOp: 30.1, maxPropagationMs: 80 },
}

export const violatedReport: Report = {
  ...passedReport,
  verdict: 'violated',
  stars: 0,
  checks: [
    delivered,
    {
      id: 'silent',
      name: 'Traffic stops when idle',
      status: 'failed',
      required: true,
      message:
        'A client broadcast 42 at n1. Once every node knew it, at 30 ms, no more messages were expected; instead n2 sent the 50,000th at 812 ms, and the run was ended there.',
      steps: [
        step.note(0, 'c1 broadcast 42 to n1.', { node: 'n1', value: 42 }),
        step.note(10, 'n1 sent 42 to n2.', { node: 'n1', link: { from: 'n1', to: 'n2' } }),
        step.note(10, 'n2 sent 42 back to n1.', { node: 'n2', link: { from: 'n2', to: 'n1' } }),
        step.note(20, 'n1 sent 42 to n2 again.', { node: 'n1', link: { from: 'n1', to: 'n2' } }),
      ],
      scenario: 'ring-of-6',
      seed: 3,
      replay: '1.1-ring-of-6-3',
      at: 40,
      size: { nodes: 2, requests: 1, faults: 0, messages: 50_000 },
    },
    {
      ...lean,
      status: 'failed',
      message: '12 forwards on the ring of 6 instead of 7.',
      scenario: 'ring-of-6',
      seed: 1,
      replay: '1.1-ring-of-6-1',
    },
    createCheck('complete', 'A complete graph of 25', { status: 'skipped' }),
  ],
  mistakes: [
    {
      slug: 'no-dedup',
      title: 'Missing deduplication',
      evidence: 'n2 sent 42 to n1 at 10 ms and again at 30 ms.',
      cause: 'The handler does not check whether the value is new.',
      fix: 'Keep a Set of the values seen, and forward a value only when it is not in it.',
      scenario: 'ring-of-6',
      seed: 3,
      size: { nodes: 2, requests: 1, faults: 0, messages: 50_000 },
    },
  ],
}

export const brokenReport: Report = {
  ...passedReport,
  verdict: 'threw',
  stars: 0,
  checks: [],
  metrics: {},
  fatalError: 'n1 threw at 1-basic-broadcast.ts:7:13, in the handler of "broadcast": seen is not defined.',
  line: 7,
  sourceLine: 'seen.add(message)',
  frame: '  6 | node.on("broadcast", ({ message }) => {\n> 7 |   seen.add(message)\n    |   ^\n  8 | })',
}

/** `violatedReport` as the grader builds it when it has the failing run. */
export const explainedReport: Report = {
  ...violatedReport,
  explanation: {
    title: 'Traffic stops when idle',
    headline: violatedReport.checks[1]?.message ?? '',
    isStar: false,
    picture: { kind: 'sequence', nodes: ['n1', 'n2'] },
    events: [
      { at: 0, node: 'n1', kind: 'client', text: 'c1 broadcast 42 to n1.', changes: [] },
      {
        at: 10,
        node: 'n2',
        kind: 'message',
        text: 'n2 sent 42 back to n1.',
        arrow: { from: 'n2', to: 'n1', label: 'gossip 42', outcome: 'delivered' },
        changes: [],
        calls: [
          {
            title: 'n2 handles gossip from n1',
            node: 'n2',
            at: 10,
            keyLine: { file: 'lib/peers.ts', line: 12 },
            functions: [
              {
                file: 'lib/peers.ts',
                lines: [
                  { line: 11, text: 'seen.add(value)', hasRun: true, notes: [] },
                  { line: 12, text: 'forward(value)', hasRun: true, notes: [] },
                ],
              },
            ],
          },
        ],
      },
    ],
    opensOn: 1,
    cause: violatedReport.mistakes.map(({ title, fix, evidence }) => ({ title, fix, observed: evidence }))[0],
  },
}
