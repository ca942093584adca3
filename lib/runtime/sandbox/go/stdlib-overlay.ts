import { createHash } from 'node:crypto'
import { readFile, writeFile } from 'node:fs/promises'
import path from 'node:path'

/** Inserts code after `anchor` in a standard library file. `file` is relative to GOROOT/src. */
type Patch = { file: string; anchor: string; insertion: string }

/** Each group is applied completely or not at all. Patches improve only speed and diagnostics, so any can be skipped. */
const patchGroups: Patch[][] = [
  // On js/wasm each write and read takes a dozen calls into JavaScript. These take one or two.
  [
    {
      file: 'syscall/fs_js.go',
      anchor: 'func Write(fd int, b []byte) (int, error) {\n',
      insertion: '\tif fd == 1 || fd == 2 {\n\t\treturn writeDirect(fd, b)\n\t}\n',
    },
  ],
  [
    {
      file: 'syscall/fs_js.go',
      anchor: 'func Read(fd int, b []byte) (int, error) {\n',
      insertion: '\tif fd == 0 && len(b) > 0 {\n\t\treturn js.ReadInput(b), nil\n\t}\n',
    },
    {
      file: 'syscall/js/func.go',
      anchor: 'func handleEvent() bool {\n',
      insertion: '\tif inputArrived() != 0 {\n\t\tinput <- true\n\t\treturn true\n\t}\n',
    },
  ],
  // Nodes start a goroutine per message, and growing those stacks took 10% of the run time.
  [{ file: 'runtime/stack.go', anchor: '\tstackMin = 2048', insertion: ' * 4' }],
  // Print a stack trace, so that we can report where os.Exit was called.
  [
    {
      file: 'os/proc.go',
      anchor: 'func Exit(code int) {\n',
      insertion: '\tstack := make([]byte, 4096)\n\tsyscall.Write(2, stack[:runtime.Stack(stack, false)])\n',
    },
  ],
]

/** GoMachine implements these imports. */
const readInput = `//go:build js && wasm

package js

import (
	"runtime"
	"unsafe"
)

//go:wasmimport workbench takeInput
//go:noescape
func takeInput(p unsafe.Pointer, n int32) int32

//go:wasmimport workbench inputArrived
func inputArrived() int32

//go:wasmimport workbench reportStacks
//go:noescape
func reportStacks(p unsafe.Pointer, n int32)

var input = make(chan bool, 1)

func ReadInput(b []byte) int {
	for {
		if n := takeInput(unsafe.Pointer(&b[0]), int32(len(b))); n > 0 {
			return int(n)
		} else if n < 0 {
			all := make([]byte, 1<<16)
			reportStacks(unsafe.Pointer(&all[0]), int32(runtime.Stack(all, true)))
			continue
		}
		<-input
	}
}
`

const writeDirect = `//go:build js && wasm

package syscall

import "unsafe"

//go:wasmimport gojs runtime.wasmWrite
//go:noescape
func wasmWrite(fd uintptr, p unsafe.Pointer, n int32)

func writeDirect(fd int, b []byte) (int, error) {
	wasmWrite(uintptr(fd), unsafe.Pointer(unsafe.SliceData(b)), int32(len(b)))
	return len(b), nil
}
`

/**
 * Writes patched copies of standard library files to `folder`, and returns the manifest for `go build -overlay`.
 * Skips patches that don't match the installed Go version.
 */
export async function writeStdlibOverlay(goRoot: string, folder: string): Promise<string> {
  const sources = new Map([
    ['syscall/write_direct_js.go', writeDirect],
    ['syscall/js/read_input.go', readInput],
  ])
  const readSource = async (file: string) =>
    sources.get(file) ?? (await readFile(path.join(goRoot, 'src', file), 'utf8').catch(() => ''))
  for (const group of patchGroups) {
    const patches = await Promise.all(
      group.map(async (patch) => ({ ...patch, text: await readSource(patch.file) })),
    )
    if (patches.every(({ text, anchor }) => text.includes(anchor)))
      for (const { file, text, anchor, insertion } of patches)
        sources.set(file, text.replace(anchor, anchor + insertion))
  }
  const store = async (text: string, extension: string) => {
    const file = path.join(folder, createHash('sha256').update(text).digest('hex').slice(0, 16) + extension)
    await writeIfChanged(file, text)
    return file
  }
  const replaced: { [file: string]: string } = {}
  for (const [file, text] of sources) replaced[path.join(goRoot, 'src', file)] = await store(text, '.go')
  return store(JSON.stringify({ Replace: replaced }), '.json')
}

/** Avoids rewriting a file that a concurrent build may be reading. */
async function writeIfChanged(file: string, text: string): Promise<void> {
  if ((await readFile(file, 'utf8').catch(() => undefined)) !== text) await writeFile(file, text)
}
