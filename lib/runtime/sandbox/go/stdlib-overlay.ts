import { createHash } from 'node:crypto'
import { readFile, writeFile } from 'node:fs/promises'
import path from 'node:path'

/** What is put behind a line of a file of Go's library, below `src` of the toolchain. */
type Change = { file: string; behind: string; put: string }

/** The changes of a group are made together or not at all. */
const groups: Change[][] = [
  // On js/wasm each write and read takes a dozen calls into JavaScript. These take one or two.
  [
    {
      file: 'syscall/fs_js.go',
      behind: 'func Write(fd int, b []byte) (int, error) {\n',
      put: '\tif fd == 1 || fd == 2 {\n\t\treturn writeAtOnce(fd, b)\n\t}\n',
    },
  ],
  [
    {
      file: 'syscall/fs_js.go',
      behind: 'func Read(fd int, b []byte) (int, error) {\n',
      put: '\tif fd == 0 && len(b) > 0 {\n\t\treturn js.ReadInput(b), nil\n\t}\n',
    },
    {
      file: 'syscall/js/func.go',
      behind: 'func handleEvent() bool {\n',
      put: '\tif inputCame() != 0 {\n\t\tinput <- true\n\t\treturn true\n\t}\n',
    },
  ],
  // Nodes start a goroutine for each message, and growing its stack took a tenth of a run.
  [{ file: 'runtime/stack.go', behind: '\tstackMin = 2048', put: ' * 4' }],
  // Otherwise nobody could tell where a program called os.Exit.
  [
    {
      file: 'os/proc.go',
      behind: 'func Exit(code int) {\n',
      put: '\twhere := make([]byte, 4096)\n\tsyscall.Write(2, where[:runtime.Stack(where, false)])\n',
    },
  ],
]

/** GoMachine is the other side of these imports. */
const readInput = `//go:build js && wasm

package js

import (
	"runtime"
	"unsafe"
)

//go:wasmimport workbench takeInput
//go:noescape
func takeInput(p unsafe.Pointer, n int32) int32

//go:wasmimport workbench inputCame
func inputCame() int32

//go:wasmimport workbench showStacks
//go:noescape
func showStacks(p unsafe.Pointer, n int32)

var input = make(chan bool, 1)

func ReadInput(b []byte) int {
	for {
		if n := takeInput(unsafe.Pointer(&b[0]), int32(len(b))); n > 0 {
			return int(n)
		} else if n < 0 {
			all := make([]byte, 1<<16)
			showStacks(unsafe.Pointer(&all[0]), int32(runtime.Stack(all, true)))
			continue
		}
		<-input
	}
}
`

const writeAtOnce = `//go:build js && wasm

package syscall

import "unsafe"

//go:wasmimport gojs runtime.wasmWrite
//go:noescape
func wasmWrite(fd uintptr, p unsafe.Pointer, n int32)

func writeAtOnce(fd int, b []byte) (int, error) {
	wasmWrite(uintptr(fd), unsafe.Pointer(unsafe.SliceData(b)), int32(len(b)))
	return len(b), nil
}
`

/**
 * Writes to a folder what `go build -overlay` is to take in place of files of the library, and returns the file that lists it.
 * The toolchain itself stays as it is. One whose library is another is left to its own ways.
 */
export async function writeStdlibOverlay(goRoot: string, folder: string): Promise<string> {
  const texts = new Map([
    ['syscall/write_at_once_js.go', writeAtOnce],
    ['syscall/js/read_input.go', readInput],
  ])
  const textOf = async (file: string) =>
    texts.get(file) ?? (await readFile(path.join(goRoot, 'src', file), 'utf8').catch(() => ''))
  for (const group of groups) {
    const changes = await Promise.all(group.map(async (one) => ({ ...one, text: await textOf(one.file) })))
    if (changes.every(({ text, behind }) => text.includes(behind)))
      for (const { file, text, behind, put } of changes) texts.set(file, text.replace(behind, behind + put))
  }
  const stored = async (text: string, ending: string) => {
    const file = path.join(folder, createHash('sha256').update(text).digest('hex').slice(0, 16) + ending)
    await writeOnce(file, text)
    return file
  }
  const replaced: { [file: string]: string } = {}
  for (const [file, text] of texts) replaced[path.join(goRoot, 'src', file)] = await stored(text, '.go')
  return stored(JSON.stringify({ Replace: replaced }), '.json')
}

/** Another build may be reading it. */
async function writeOnce(file: string, text: string): Promise<void> {
  if ((await readFile(file, 'utf8').catch(() => undefined)) !== text) await writeFile(file, text)
}
