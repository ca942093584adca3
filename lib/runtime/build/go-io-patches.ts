import type { GoPatch } from './go-patch.ts'

// Reads of stdin and all writes call imports from ../go/machine.ts, instead of building JavaScript values and a callback.

/** Handlers outgrow a new goroutine's stack several times, and each time Go copies it. */
const maxReusedStackBytes = 32_768

/** As with a callback from JavaScript, a goroutine that writes waits until the others have blocked. That exposes races. */
const runtimeAdditions = `
//go:wasmimport workbench write
func hostWrite(fd int32, p unsafe.Pointer, n int32)

//go:wasmimport workbench awaitInput
func hostAwaitInput()

//go:wasmimport workbench isResumingReader
func hostIsResumingReader() int32

//go:wasmimport workbench hasCallback
func hostHasCallback() int32

//go:wasmimport workbench read
func hostRead(p unsafe.Pointer, n int32, nextGoroutine int32) int32

//go:wasmimport workbench isRecording
func hostIsRecording() int32

//go:wasmimport workbench addCaller
func hostAddCaller(file unsafe.Pointer, n int32, line int32)

// Leaves no trace that could change the run: it uses another stack, and restores the generator that select shares.
func reportCallers(gp *g, pc, sp uintptr) {
	mp := gp.m
	random, random64, cache := mp.cheaprand, mp.cheaprand64, mp.pcvalueCache
	var callers [32]uintptr
	var u unwinder
	u.initAt(pc, sp, 0, gp, unwindSilentErrors)
	for _, caller := range callers[:tracebackPCs(&u, 0, callers[:])] {
		file, line := funcline1(findfunc(caller-1), caller-1, false)
		hostAddCaller(unsafe.Pointer(unsafe.StringData(file)), int32(len(file)), line)
	}
	mp.cheaprand, mp.cheaprand64, mp.pcvalueCache = random, random64, cache
}

var waitingWriters gQueue
var waitingReader *g

//go:linkname writeDirectly syscall.writeDirectly
func writeDirectly(fd int, b []byte) int {
	if fd == 1 && hostIsRecording() != 0 {
		gp, pc, sp := getg(), sys.GetCallerPC(), sys.GetCallerSP()
		systemstack(func() { reportCallers(gp, pc, sp) })
	}
	hostWrite(int32(fd), unsafe.Pointer(unsafe.SliceData(b)), int32(len(b)))
	if hasOtherWork() {
		waitingWriters.pushBack(getg())
		gopark(nil, nil, waitReasonIOWait, traceBlockGeneric, 1)
	}
	return len(b)
}

func hasOtherWork() bool {
	return !runqempty(getg().m.p.ptr()) || !sched.runq.empty() || !waitingWriters.empty() || isInCallback() ||
		gcBlackenEnabled != 0 || timeSleepUntil() <= nanotime()
}

// Whether a goroutine has called JavaScript, such as for fsync, and waits to return from its callback.
func isInCallback() bool {
	return len(events) > 0 && events[len(events)-1].gp.startpc != abi.FuncPCABIInternal(handleAsyncEvent)
}

//go:linkname readStdin syscall.readStdin
func readStdin(b []byte) int {
	hostAwaitInput()
	waitingReader = getg()
	gopark(nil, nil, waitReasonIOWait, traceBlockGeneric, 1)
	return int(hostRead(unsafe.Pointer(unsafe.SliceData(b)), int32(len(b)), int32(getg().m.p.ptr().goidcache)))
}

// Returns false for a timer's wake-up, as eventHandler does.
func handleHostEvent() bool {
	if hostIsResumingReader() != 0 {
		goready(waitingReader, 1)
		return true
	}
	return hostHasCallback() != 0 && eventHandler()
}
`

const syscallAdditions = `
//go:linkname writeDirectly
func writeDirectly(fd int, b []byte) int

//go:linkname readStdin
func readStdin(b []byte) int
`

export const ioPatches: GoPatch[] = [
  {
    file: 'syscall/fs_js.go',
    edits: [
      { from: '\npackage syscall\n', to: '\npackage syscall; import _ "unsafe"\n' },
      {
        from: 'buf := uint8Array.New(len(b))\n\tn, err := fsCall("read", fd, buf, 0, len(b), nil)',
        to: 'if fd == 0 { return readStdin(b), nil }; $&',
      },
      {
        from: 'buf := uint8Array.New(len(b))\n\tjs.CopyBytesToJS(buf, b)\n\tn, err := fsCall("write", fd, buf, 0, len(b), nil)',
        to: 'if fd > 0 { f.pos += int64(len(b)); return writeDirectly(fd, b), nil }; $&',
      },
    ],
    additions: syscallAdditions,
  },
  {
    file: 'runtime/lock_js.go',
    edits: [
      {
        from: '\npackage runtime\n',
        to: '\npackage runtime; import ("internal/abi"; "unsafe")\n',
      },
      {
        from: 'if len(events) == 0 {',
        to: 'if !waitingWriters.empty() && !isInCallback() { return waitingWriters.pop(), false }; $&',
      },
      { from: 'if !eventHandler() {', to: 'if !handleHostEvent() {' },
    ],
    additions: runtimeAdditions,
  },
  {
    file: 'runtime/proc.go',
    edits: [
      { from: 'if stksize != uintptr(startingStackSize) {', to: `if stksize > ${maxReusedStackBytes} {` },
      {
        from: 'gp.stack.hi-gp.stack.lo != uintptr(startingStackSize) {',
        to: 'gp.stack.hi-gp.stack.lo < uintptr(startingStackSize) {',
      },
    ],
  },
]
