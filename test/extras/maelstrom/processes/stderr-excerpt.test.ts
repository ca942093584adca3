import { expect, it } from 'vitest'
import { StderrExcerpt } from '../../../../lib/extras/maelstrom/processes/stderr-excerpt.ts'

const repeat = (...lines: string[]) => Array.from({ length: 20 }, () => lines).flat()

it.each([
  {
    language: 'Ruby',
    stderr: [
      "a.rb:1:in 'f': reason (RuntimeError)",
      "\tfrom a.rb:2:in 'f'",
      ...repeat("\tfrom a.rb:3:in 'g'"),
    ],
    excerpt: ["a.rb:1:in 'f': reason (RuntimeError)", "from a.rb:2:in 'f'"],
  },
  {
    language: 'Java',
    stderr: [
      'java.lang.Error: outer',
      '\tat java.base/java.lang.Integer.parseInt(Integer.java:668)',
      ...repeat('\tat A.f(A.java:1)'),
      'Caused by: java.io.IOException: reason',
      ...repeat('\tat A.g(A.java:2)'),
      '\t... 3 more',
    ],
    excerpt: [
      'java.lang.Error: outer',
      'at A.f(A.java:1)',
      'Caused by: java.io.IOException: reason',
      'at A.g(A.java:2)',
    ],
  },
  {
    language: 'Go',
    stderr: [
      'panic: reason',
      '',
      'goroutine 7 [running]:',
      'main.main.func1({{0xc000012345, 0x2}, {0x0?, ...}})',
      '\t/a/main.go:3 +0x30',
      ...repeat('example.com/a-b/go.(*Node).Run(...)', '\t/a/node.go:9'),
      'created by main.main in goroutine 1',
      '\t/a/main.go:8 +0x1',
      'exit status 2',
    ],
    excerpt: ['panic: reason', '/a/main.go:3 +0x30'],
  },
  {
    language: 'Rust',
    stderr: [
      "thread 'main' panicked at src/main.rs:1:12:",
      'reason',
      'stack backtrace:',
      '   0: std::panicking::begin_panic',
      '             at /rustc/5980/library/std/src/panicking.rs:761:5',
      ...repeat('   1: echo::main', '             at ./src/main.rs:1:12'),
      'note: Some details are omitted, run with `RUST_BACKTRACE=full` for a verbose backtrace.',
    ],
    excerpt: ["thread 'main' panicked at src/main.rs:1:12:", 'reason', 'at ./src/main.rs:1:12'],
  },
  {
    language: 'Python',
    stderr: [
      'Traceback (most recent call last):',
      ...repeat('  File "a.py", line 9, in f', '    g()', '    ~^^'),
      '  File "a.py", line 2, in g',
      '    raise ValueError(text)',
      'ValueError: reason',
    ],
    excerpt: ['File "a.py", line 2, in g', 'ValueError: reason'],
  },
  {
    language: 'Python, if a library raises',
    stderr: [
      '  File "/usr/lib/python3.11/threading.py", line 982, in run',
      '  File "a.py", line 2, in send',
      '    print(json.dumps(body))',
      ...repeat('  File "/usr/lib/python3.11/json/encoder.py", line 180, in default', '    raise TypeError'),
      'TypeError: reason',
    ],
    excerpt: ['File "a.py", line 2, in send', 'TypeError: reason'],
  },
  {
    language: "Maelstrom's Go library",
    stderr: [
      ...repeat('2026/01/01 00:00:00 Sent {"src":"n0"}', '2026/01/01 00:00:00 Received {n1 n0 {}}'),
      '2026/01/01 00:00:00 reason',
    ],
    excerpt: ['2026/01/01 00:00:00 Received {n1 n0 {}}', '2026/01/01 00:00:00 reason'],
  },
  {
    language: 'plain logs',
    stderr: [...'abcdefgh'],
    excerpt: [...'cdefgh'],
  },
])('keeps the message and the innermost frame for $language', ({ stderr, excerpt }) => {
  const collected = new StderrExcerpt()
  for (const line of stderr) collected.add(line)
  expect(collected.lines).toEqual(excerpt)
})
