import type { GoPatch } from './go-patch.ts'

// Each Go call is also a WebAssembly call, and V8's stack holds only about 10,000 of them. Go keeps its own frames in
// linear memory, and empties V8's stack whenever a goroutine passes its stack guard. So on a large stack, these patches
// keep the guard close to the stack pointer. Passing it early only unwinds: no other goroutine runs.

/** How much of a goroutine's stack can be on V8's. A small frame takes many times as much room there. */
const windowBytes = 32_768

/** A stack overflows past both of these. Go's own limit, 1 GB, exceeds a runner's memory, and takes too long to reach. */
const maxStack = { megabytes: 16, calls: 20_000 }
const overflow = `stack overflow (over ${maxStack.megabytes} MB, in over ${maxStack.calls.toLocaleString('en-US')} nested calls)`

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

func checkStackDepth(gp *g) {
	var u unwinder
	u.init(gp, 0)
	for calls := 0; u.valid(); u.next() {
		if calls++; calls > ${maxStack.calls} {
			throw("${overflow}")
		}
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
        to: `if oldsize >= ${maxStack.megabytes}<<20 { checkStackDepth(gp) }; $&`,
      },
    ],
    additions: stackAdditions,
  },
]
