import type { GoPatch } from './go-patch.ts'

// Each Go call is also a WebAssembly call, and V8's stack holds only about 10,000 of them. Go keeps its own frames in
// linear memory, and empties V8's stack whenever a goroutine passes its stack guard. So on a large stack, these patches
// keep the guard close to the stack pointer. Passing it early only unwinds: no other goroutine runs.

/** How much of a goroutine's stack can be on V8's. A small frame takes many times as much room there. */
const windowBytes = 32_768

/** Go's own limit, 1 GB, exceeds a runner's memory. A stack doubles as it grows, so it needs twice this much. */
const maxStackMb = 64

const stackEnd = 'I64Load (g_stack+stack_lo)(g); I64Const $const_stackGuard; I64Add'
const windowEnd = `Get SP; I64ExtendI32U; I64Const $${windowBytes}; I64Sub
  Get $runtime·pendingFrameBytes(SB); I32WrapI64; I64Load $0; I64Sub`

/**
 * Runs whenever V8's stack is empty, and sets the guard to the nearer of those two ends. A guard above the stack is a
 * request to preempt, so it stays. The function that this goes into can have no locals.
 */
const moveGuard = `
  I64Load (g_stack+stack_hi)(g); I64Load (g_stack+stack_lo)(g); I64Sub; I64Const $${windowBytes}; I64GtU
  I64Load g_stackguard0(g); I64Load (g_stack+stack_hi)(g); I64LtU
  I32And
  If
    Get g; I32WrapI64
    ${stackEnd}; ${windowEnd}; ${stackEnd}; ${windowEnd}; I64GtS; Select
    I64Store $g_stackguard0
    MOVD $0, runtime·pendingFrameBytes(SB)
  End`

const stackAdditions = `
// Widens the next window, which could otherwise be too small for the function that is about to start.
var pendingFrameBytes uintptr

func unwindHostStack(gp *g) {
	pendingFrameBytes = uintptr(funcMaxSPDelta(findfunc(gp.sched.pc)))
	gogo(&gp.sched)
}

// The collector resets the guard without unwinding. On a large stack, this makes the next call unwind.
func resetStackGuard(gp *g) {
	gp.stackguard0 = gp.stack.lo + stackGuard
	if gp.stack.hi-gp.stack.lo > ${windowBytes} {
		gp.stackguard0 = gp.stack.hi - 1
	}
}
`

export const stackPatches: GoPatch[] = [
  {
    file: 'runtime/asm_wasm.s',
    edits: [
      {
        from: '\t\tLoop\n\t\t\t// Get PC_B & PC_F from -8(SP)',
        to: `\t\tLoop${moveGuard.replaceAll(/\n */g, '; ')}\n`,
      },
    ],
  },
  {
    file: 'runtime/stack.go',
    edits: [
      {
        from: 'newsize := oldsize * 2',
        to: 'if stackguard0 > gp.stack.lo+stackGuard && stackguard0 < gp.stack.hi { unwindHostStack(gp) }; $&',
      },
      {
        from: 'if newsize > maxstacksize ||',
        to: `if newsize > ${maxStackMb}<<20 { throw("stack overflow (over ${maxStackMb} MB)") }; $&`,
      },
      { from: 'gp.stackguard0 = new.lo + stackGuard', to: 'resetStackGuard(gp)' },
    ],
    additions: stackAdditions,
  },
  {
    file: 'runtime/preempt.go',
    edits: [{ from: 'gp.stackguard0 = gp.stack.lo + stackGuard', to: 'resetStackGuard(gp)' }],
  },
]
