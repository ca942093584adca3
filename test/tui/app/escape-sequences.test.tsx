// Writes to stdin the bytes that a terminal sends.
import { PassThrough } from 'node:stream'
import { setImmediate as nextTurn } from 'node:timers/promises'
import * as fc from 'fast-check'
import { expect, it, onTestFinished, vi } from 'vitest'
import { readKeys } from '../../../lib/tui/kit/keys/read-keys.ts'
import { renderApp } from '../render.tsx'

const esc = '\u001b'
const paste = (text: string) => `${esc}[200~${text}${esc}[201~`

/** Shift, Alt, Ctrl and Meta, in every combination. */
const modifiers = Array.from({ length: 16 }, (_, index) => index + 1)
const functionKeys = [
  ...[...'PQRS'].flatMap((key) => [`O${key}`, ...modifiers.flatMap((n) => [`[1;${n}${key}`, `O${n}${key}`])]),
  ...[...'ABCDE'].map((key) => `[[${key}`),
  ...Array.from({ length: 24 }, (_, index) => index + 11).flatMap((key) => [
    ...[...'~^$@'].map((suffix) => `[${key}${suffix}`),
    ...modifiers.map((n) => `[${key};${n}~`),
  ]),
].map((key) => esc + key)

/**
 * Returns a function that takes reads, and pauses in milliseconds of a fake clock. It resolves to the keys and pastes
 * that were reported.
 */
function listen() {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  const reported: string[] = []
  const stdin = new PassThrough()
  const stop = readKeys(
    stdin,
    (key) => reported.push(key),
    (text) => reported.push(`paste ${text}`),
  )
  onTestFinished(stop)
  return async (...steps: (string | Buffer | number | (() => void))[]) => {
    for (const step of steps) {
      if (typeof step === 'number') vi.advanceTimersByTime(step)
      else if (typeof step === 'function') step()
      else stdin.write(step)
      if (typeof step !== 'function') await nextTurn()
    }
    return reported.splice(0)
  }
}

it('ignores every function key with every modifier', async () => {
  const { stdin, press, leaveRequests } = await renderApp()
  const before = await press('enter')
  for (const key of functionKeys) {
    stdin.write(key)
    await nextTurn()
  }
  expect(await press()).toBe(before)
  expect(leaveRequests).toEqual([])
  stdin.write('\u0003')
  expect(leaveRequests).toHaveLength(1)
})

it('still reads keys after each of 5,000 random escape sequences', async () => {
  const send = listen()
  const sequence = fc.tuple(
    fc.constantFrom('[', '[', '[', '[[', 'O', 'N', ']', 'P', '', `${esc}[`, `${esc}O`),
    fc.array(fc.oneof(fc.nat(40), fc.nat(), fc.constantFrom('', '?1', '<0', '1:3')), { maxLength: 3 }),
    fc.oneof(fc.string({ unit: 'binary-ascii', maxLength: 1 }), fc.constantFrom(...'~^umé')),
  )
  for (const [start, numbers, end] of await fc.sample(sequence, { seed: 1, numRuns: 5000 })) {
    const text = esc + start + numbers.join(';') + end
    expect((await send(text, `${esc}[A`)).at(-1), JSON.stringify(text)).toBe('up')
  }
})

it('types no character of any short control sequence', async () => {
  const send = listen()
  const parameters = ['', ...[...'0123456789'].flatMap((digit) => [digit, `${digit};5`])]
  const finals = Array.from({ length: 63 }, (_, index) => String.fromCharCode(64 + index))
  for (const start of ['[', '[[', 'O'])
    for (const parameter of parameters) {
      const keys = await send(finals.map((final) => esc + start + parameter + final).join(''))
      expect(keys.filter((key) => !/^[a-z-]{2,}$/.test(key))).toEqual([])
    }
})

it.each([
  '[0m',
  '[1;31m',
  '[31m',
  '[I',
  '[<0;1;1M',
  '[?1;2c',
  '[99~',
  '[113;1;113u',
  '[1114112u',
  '[2 q',
  '(B',
  '=',
  `${esc}[1;5P`,
  ']0;title\u0007',
  `]8;;https://example.com${esc}\\`,
  `P1$r0m${esc}\\`,
])('ignores Esc and %j, also in a paste', async (rest) => {
  const send = listen()
  expect(await send(`a${esc}${rest}b`)).toEqual(['a', 'b'])
  expect(await send(paste(`a${esc}${rest}b`))).toEqual(['paste ab'])
})

it.each([
  [
    ['[', 'O', '[A'],
    ['[', 'O', '[', 'A'],
  ],
  [[paste('[1,2]')], ['paste [1,2]']],
  [
    [esc, 'q'],
    ['esc', 'q'],
  ],
  [[`${esc}[A${esc}OB${esc}[1;5C${esc}${esc}[D`], ['up', 'down', 'right', 'left']],
  [[`${esc}[H${esc}OF${esc}[1~${esc}[4~`], ['home', 'end', 'home', 'end']],
  [[`${esc}[5~${esc}[6;2~${esc}[Z${esc}[3~`], ['page-up', 'page-down', 'shift-tab', 'delete']],
  [[`${esc}[13;2u${esc}[99;5u`], ['enter', 'ctrl-c']],
  [[`\u007f\b${esc}\u007f${esc}[127u`], ['backspace', 'backspace', 'backspace', 'backspace']],
  [
    [`\u0015\u0017\u001a\u0001\t \r${esc}\r`],
    ['ctrl-u', 'ctrl-w', 'ctrl-z', 'ctrl-a', 'tab', 'space', 'enter', 'enter'],
  ],
  [[`${esc}qé🎉${esc}${esc}j`], ['é', '🎉', 'esc', 'esc', 'j']],
  // Split between reads.
  [
    [`${esc}[200~a${esc}`, '[201~q'],
    ['paste a', 'q'],
  ],
  [[`${esc}[1;`, '5Pq'], ['q']],
  [[`${esc}[`, 'A'], ['up']],
  [
    [`${esc}[200~a${esc}[3`, `1mb${esc}[20`, '1~q'],
    ['paste ab', 'q'],
  ],
  // Cut off.
  [[`${esc}[1;`, '\u0003'], ['ctrl-c']],
  [
    [paste(`a${esc}[3`), paste(`b${esc}]8;;`), paste(`c${esc}`)],
    ['paste a', 'paste b', 'paste c'],
  ],
])('reads %j as %j', async (chunks, reported) => {
  const send = listen()
  expect(await send(...chunks)).toEqual(reported)
})

const start = `${esc}[200~`
const end = `${esc}[201~`
const down = `${esc}[B`
const spaced = (keys: Iterable<string>, gapMs: number) => [...keys].flatMap((key) => [gapMs, key])
/** A key that repeats for a little over a second. */
const held = (key: string) => spaced(Array(34).fill(key), 30)

it.each<[string, (string | number)[], string[]]>([
  ['Esc, within 100 ms', [esc, 100], ['esc']],
  ['a letter right after Esc', [esc, 10, 'j'], ['esc', 'j']],
  ['a digit long after Esc', [esc, 200, '2'], ['esc', '2']],
  ['an arrow right after Esc', [esc, 10, down], ['esc', 'down']],
  ['Ctrl-C right after Esc', [esc, '\u0003'], ['esc', 'ctrl-c']],
  ['Esc twice', [esc, 10, esc, 100], ['esc', 'esc']],
  ['Esc twice in one read', [esc + esc, 100], ['esc', 'esc']],
  ['a key a second after Alt-[', [`${esc}[`, 1000, 'q'], ['q']],
  ['no text from an arrow that came too late', [esc, 300, '[B'], ['esc', 'down']],
  ['a bracket that was typed after Esc', [esc, 100, 1000, '[', 200, 'q'], ['esc', '[', 'q']],
  ['no text from an arrow that came late, byte by byte', [esc, 300, '[', 300, 'B'], ['esc', 'down']],
  ['a paste that came too late after its Esc', [esc, 5000, `[200~q${end}`], ['esc', 'paste q']],
  ['a paste with a stall in its start marker', [`${esc}[2`, 5000, `00~q${end}`], ['paste q']],
  ['an end marker split by 500 ms', [`${start}a${esc}[2`, 500, '01~', 'q'], ['paste a', 'q']],
  ['an end marker split by 5 s', [`${start}a${esc}[2`, 5000, '0', '1', '~', 'jk'], ['paste a', 'j', 'k']],
  ['a paste that stalls', [`${start}a`, 5000, 'qq', 'q', end, 'j'], ['paste a', 'paste qqq', 'j']],
  ['keys after a paste with no end', [`${start}abc`, 1000, 'j', 200, 'kk'], ['paste abc', 'j', 'k', 'k']],
  ['an arrow in a paste with no end', [`${start}a`, 600, down, 10, 'j'], ['paste a', 'down', 'j']],
  ['Esc after a paste with no end', [`${start}a`, 1000, esc, 100, 600, 'j'], ['paste a', 'esc', 'j']],
  ['Ctrl-C in a paste with no end', [`${start}a`, 500, '\u0003'], ['paste a', 'ctrl-c']],
  ['Ctrl-Z in a paste with no end', [`${start}a`, 500, '\u001a'], ['paste a', 'ctrl-z']],
  ['Ctrl-C that is held in a paste with no end', [`${start}a`, ...held('\u0003')], ['ctrl-c', 'ctrl-c']],
  ['an arrow that is held in a paste with no end', [`${start}a`, ...held(down)], ['paste a', 'down']],
  ['a paste that arrives byte by byte', [start, ...spaced(`quit\r${down}q${end}`, 300)], ['paste quit\rq']],
  [
    'a paste that resumes with a color',
    [`${start}a`, 5000, `${esc}[31m`, 20, 'q', end],
    ['paste a', 'paste q'],
  ],
  ['Ctrl-C and more in a paste with no end', [`${start}a\u0003`, 'x', 1000], ['ctrl-c']],
  ['Ctrl-C after a paste with no end', [`${start}a`, 1000, '\u0003', 200], ['paste a', 'ctrl-c']],
  [
    'a paste that resumes with one byte',
    [`${start}a`, 1300, 'q', 20, `uit${end}`],
    ['paste a', 'paste quit'],
  ],
  [
    'the end of a paste that was given up',
    [`${start}a`, 1000, 'j', 200, `qq${end}`],
    ['paste a', 'j', 'paste qq'],
  ],
  ['a paste whose start was missed', [esc, 100, 800, '[', 30, `200~q${end}`], ['esc', '[', 'paste 200~q']],
  ['Ctrl-C among other keys', [`${start}a`, ...spaced('qq\u0003', 250)], ['paste aqq', 'ctrl-c']],
  ['Ctrl-C and a key in one read', [`${start}a`, 200, '\u0003q', 1000], ['ctrl-c']],
  ['pasted Ctrl-C as text', [`${start}a\u0003`, 500, end, 5000], ['paste a\u0003']],
])('reads %s', async (_, steps, reported) => {
  expect(await listen()(...steps)).toEqual(reported)
})

it('reads data that is waiting when a late timer fires', async () => {
  const send = listen()
  expect(await send(esc, () => vi.advanceTimersByTime(5000), '[B', 5000)).toEqual(['down'])
})

it('reports a paste of 4 MB once', async () => {
  const reads = Array<string>(1000).fill('q'.repeat(4000))
  const reported = await listen()(start, ...reads, end)
  expect(reported.map(({ length }) => length)).toEqual(['paste '.length + 4_000_000])
})

it('reads the same keys and pastes when they are split at any bytes, with gaps up to the wait', async () => {
  const send = listen()
  const sequences = Object.entries({
    '[A': 'up',
    OB: 'down',
    '[1;5C': 'right',
    '[D': 'left',
    '[1~': 'home',
    OF: 'end',
    '[5~': 'page-up',
    '[6$': 'page-down',
    '[3~': 'delete',
    '[Z': 'shift-tab',
    OM: 'enter',
    '[99;5u': 'ctrl-c',
  }).map(([rest, name]) => ({ bytes: esc + rest, reported: [name] }))
  const ignored = ['[15~', '[[A', 'OP', '[2 q'].map((rest) => ({ bytes: esc + rest, reported: [] }))
  const controls = Object.entries({ '\r': 'enter', '\u007f': 'backspace', '\u000b': 'ctrl-k', ' ': 'space' })
  const key = fc.constantFrom(
    ...sequences,
    ...ignored,
    ...controls.map(([bytes, name]) => ({ bytes, reported: [name] })),
    ...[...'q[O2~é日🎉'].map((bytes) => ({ bytes, reported: [bytes] })),
  )
  const pasted = fc
    .array(fc.constantFrom(...'q\r\u0003日🎉', '[201~', `${esc}[31m`, down), { maxLength: 12 })
    .map((parts) => ({
      bytes: paste(`${parts.join('')}.`),
      reported: [`paste ${parts.filter((part) => !part.startsWith(esc)).join('')}.`],
    }))
  // No gap means that the byte shares a read with the next one.
  const gaps = fc.array(fc.option(fc.nat(99), { freq: 2 }), { minLength: 1 })
  const property = fc.asyncProperty(fc.array(fc.oneof(key, key, pasted)), gaps, async (inputs, someGaps) => {
    const bytes = Buffer.from(inputs.map((input) => input.bytes).join(''))
    for (const pattern of [[99], someGaps]) {
      const steps: (Buffer | number)[] = []
      let first = 0
      for (const index of bytes.keys()) {
        const gap = pattern[index % pattern.length]
        if (typeof gap !== 'number') continue
        steps.push(bytes.subarray(first, index + 1), gap)
        first = index + 1
      }
      expect(await send(...steps, bytes.subarray(first), 5000)).toEqual(
        inputs.flatMap((input) => input.reported),
      )
    }
  })
  await fc.assert(property, { seed: 1, numRuns: 200 })
})
