// Writes to stdin the bytes that a terminal sends.
import { setImmediate as nextTurn } from 'node:timers/promises'
import * as fc from 'fast-check'
import { expect, it, onTestFinished, vi } from 'vitest'
import { useKeys } from '../../../lib/tui/kit/hooks/use-keys.ts'
import { renderApp, renderAt } from '../render.tsx'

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

function Listener({ reported }: { reported: string[] }) {
  useKeys(
    (key) => reported.push(key),
    (text) => reported.push(`paste ${text}`),
  )
  return null
}

/** Returns a function that writes each chunk as a separate read, and resolves to the keys and pastes that were reported. */
async function listen() {
  const reported: string[] = []
  const { stdin } = await renderAt(<Listener reported={reported} />)
  return async (...chunks: string[]) => {
    for (const chunk of chunks) {
      stdin.write(chunk)
      await nextTurn()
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
  const send = await listen()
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
  const send = await listen()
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
  const send = await listen()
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
  [[`${esc}[5~${esc}[6;2~${esc}[Z${esc}[3~`], ['page-up', 'page-down', 'shift-tab', 'backspace']],
  [[`${esc}[13;2u${esc}[99;5u`], ['enter', 'ctrl-c']],
  [[`\u007f\b${esc}\u007f${esc}[127u`], ['backspace', 'backspace', 'backspace', 'backspace']],
  [
    [`\u0015\u0017\u001a\u0001\t \r${esc}\r`],
    ['ctrl-u', 'ctrl-w', 'ctrl-z', 'tab', 'space', 'enter', 'enter'],
  ],
  [[`${esc}qé🎉${esc}${esc}j`], ['é', '🎉', 'esc', 'j']],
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
  const send = await listen()
  expect(await send(...chunks)).toEqual(reported)
})

it('reads a key that is typed a second after Alt-[', async () => {
  const send = await listen()
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  await send(`${esc}[`)
  vi.advanceTimersByTime(1000)
  expect(await send('q')).toEqual(['q'])
})
