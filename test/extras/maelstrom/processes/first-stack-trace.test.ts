import { expect, it } from 'vitest'
import { FirstStackTrace } from '../../../../lib/extras/maelstrom/processes/first-stack-trace.ts'
import { RealTimeRunner } from '../../../../lib/extras/maelstrom/processes/real-time-runner.ts'
import { computeTestResults } from '../../../../lib/extras/maelstrom/workloads/results.ts'
import { createPlan } from '../../../support/run.ts'
import { realTime } from '../real-time.ts'

it.each([
  {
    source: 'Python',
    stderr: [
      'Traceback (most recent call last):',
      '  File "a.py", line 22, in <module>',
      'another thread logs',
      '    counts[node]',
      "KeyError: 'n1'",
    ],
    lines: ['File "a.py", line 22, in <module>', "KeyError: 'n1'"],
  },
  {
    source: 'Rust',
    stderr: ["thread '<unnamed>' panicked at a.rs:16:9:", 'unknown variant'],
    lines: ["thread '<unnamed>' panicked at a.rs:16:9:", 'unknown variant'],
  },
  {
    source: 'Java',
    stderr: [
      'Exception in thread "t" java.lang.Error: two',
      'lines',
      '\tat A.f(A.java:1)',
      '\tat A.g(A.java:2)',
    ],
    lines: ['Exception in thread "t" java.lang.Error: two', 'lines', 'at A.f(A.java:1)'],
  },
  {
    source: 'Go',
    stderr: ['recovered: nil map', 'goroutine 7 [running]:', 'runtime/debug.Stack()'],
    lines: ['recovered: nil map'],
  },
  { source: 'ordinary logs', stderr: ['error: timeout', '  at 12:30:01', '{"echo":"panic: no"}'], lines: [] },
])('finds the error, if any, in $source', ({ stderr, lines }) => {
  const found = new FirstStackTrace()
  for (const line of ['before', ...stderr, 'after']) found.add(line)
  expect(found.lines).toEqual(lines)
})

it('warns of an error that a live process logs outside any request, after more lines than a trace keeps', async () => {
  const source = `process.stdin.once('data', (line) => {
    const { src, dest, body } = JSON.parse(line)
    const reply = { src: dest, dest: src, body: { type: 'init_ok', in_reply_to: body.msg_id } }
    process.stderr.write('log\\n'.repeat(1100) + new TypeError('oops').stack + '\\n', () => console.log(JSON.stringify(reply)))
  })`
  const runner = new RealTimeRunner({ program: process.execPath, args: ['-e', source], cwd: '.' }, realTime)
  const { observe: _, ...plan } = createPlan({ scenario: 'echo', nodes: ['n1'], until: 50 })
  const runs = await runner.run([plan])
  expect(runs.flatMap(({ trace }) => computeTestResults(trace).warnings)).toEqual([
    { kind: 'stack-trace', node: 'n1', lines: ['TypeError: oops', expect.stringContaining('[eval]:4')] },
  ])
})
