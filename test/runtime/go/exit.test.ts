import { expect, it } from 'vitest'
import { describeGoExit } from '../../../lib/runtime/go/exit.ts'
import { LibraryLogFilter } from '../../../lib/runtime/program/library-logs.ts'

const stackAt = (line: number) => `goroutine 7 [running]:\nmain.handle()\n\t/app/main.go:${line} +0x31\n`
const recovered = `panic: recovered\n${stackAt(10)}`
const describeExit = (code: number, tail: string) =>
  describeGoExit({ code, tail, lastInput: '', library: new LibraryLogFilter('n1') })

it.each([stackAt(10), recovered])('reports the panic that ended a program that had logged %j', (logged) => {
  expect(describeExit(2, `${logged}panic: nil map\n\n${stackAt(20)}`)).toEqual({
    detail: 'panicked: nil map',
    stack: stackAt(20),
  })
})

it("doesn't blame a recovered panic for a later exit", () => {
  expect(describeExit(1, `${recovered}disk is full\n`)).toEqual({
    detail: 'exited with code 1 after logging: disk is full',
    stack: '',
  })
})

it('reports a recovered panic that the program printed just before it exited', () => {
  expect(describeExit(1, recovered)).toEqual({ detail: 'panicked: recovered', stack: stackAt(10) })
})

it('reports the first of nested panics', () => {
  expect(describeExit(2, `panic: first\n\tpanic: second\n\n${stackAt(20)}`).detail).toBe('panicked: first')
})
