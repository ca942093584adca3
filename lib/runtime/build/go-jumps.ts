import { op, WasmCursor } from './wasm-cursor.ts'

// Go compiles a function to a loop around a `br_table`, so that a goroutine can resume after any call. Every jump sets
// local 0 to its target's index and restarts that loop, which costs an indirect branch. A forward jump doesn't need one: its
// target is the end of a block that is still open, so a plain `br` gets there.

const headerBytes = 8
const codeSection = 10
const noResult = 0x40

/** A function's loop, and the block that each index in its table leaves. Each is identified by its nesting depth. */
type Dispatch = { loop: number; targets: number[]; depth: number }

/** Points each forward jump in a Go program at its target, in place. That changes only the program's speed. */
export function shortenJumps(wasm: Uint8Array): void {
  const cursor = new WasmCursor(wasm, headerBytes)
  while (cursor.at < wasm.length) {
    const section = cursor.readByte()
    const end = cursor.readEnd()
    if (section === codeSection) for (let left = cursor.readNumber(); left > 0; left--) editFunction(cursor)
    cursor.at = end
  }
}

function editFunction(cursor: WasmCursor): void {
  const end = cursor.readEnd()
  // Skips the types of the locals, and the copy of the stack pointer.
  cursor.skipNumbers(2 * cursor.readNumber())
  if (cursor.accept(op.globalGet, 0)) cursor.accept(op.localSet, 1)
  const dispatch = readDispatch(cursor)
  if (dispatch) editJumps(cursor, dispatch)
  cursor.at = end
}

function readDispatch(cursor: WasmCursor): Dispatch | undefined {
  let depth = 0
  while (cursor.accept(op.block, noResult)) depth++
  if (!cursor.accept(op.loop, noResult)) return undefined
  const loop = ++depth
  while (cursor.accept(op.block, noResult)) depth++
  if (!cursor.accept(op.localGet, 0) || !cursor.accept(op.brTable)) return undefined
  const targets = Array.from({ length: cursor.readNumber() + 1 }, () => depth - cursor.readNumber())
  return { loop, targets, depth }
}

/** Stops early at an instruction that the cursor doesn't know, such as SIMD. The remaining jumps still work. */
function editJumps(cursor: WasmCursor, { loop, targets, depth }: Dispatch): void {
  // The table's blocks close one by one, while other blocks come and go inside them.
  for (let deepestOpen = depth; deepestOpen > loop; deepestOpen = Math.min(deepestOpen, depth)) {
    const code = cursor.readByte()
    if (code === op.i32Const) {
      const target = targets[cursor.readNumber()] ?? loop
      const isForward = target > loop && target <= deepestOpen
      if (!isForward || !cursor.accept(op.localSet, 0) || !cursor.accept(op.br)) continue
      const label = cursor.at
      if (depth - cursor.readNumber() === loop) cursor.replaceNumber(label, depth - target)
    } else if (code === op.end) depth--
    else if (!cursor.skipOperands(code)) return
    if (code >= op.block && code <= op.if) depth++
  }
}
