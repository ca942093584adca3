import { closeSync, openSync, readSync } from 'node:fs'
import { resolve } from 'node:path'
import { readNumber } from '../../../../cli/options/numbers.ts'
import { formatBinOption } from '../../../../common/bin-option.ts'
import { decodeText } from '../../../../common/decode-text.ts'
import { quoteForShell } from '../../../../common/quote-for-shell.ts'
import { UserError } from '../../../../common/user-error.ts'
import { type TestSettings, toTestSettings } from '../../workloads/settings.ts'
import { maxTestNodes, type TestInvocation, testCommand } from './command.ts'

/** Far more than the IDs of the largest cluster need. */
const maxNodesFileKb = 64

export function parseAvailability(text: string | undefined): number | undefined {
  if (text === undefined) return undefined
  const fraction = text === 'total' ? 1 : readNumber(text, { decimal: { min: 0, max: 1 } })
  if (fraction !== undefined) return fraction
  throw new UserError('bad-availability', `--availability must be "total" or from 0 to 1, but got "${text}".`)
}

export function parseSettings(options: TestInvocation['options'], cwd: string): TestSettings {
  const { workload } = options
  if (workload === undefined)
    throw new UserError(
      'no-workload',
      options.bin?.some((word) => /^(-w|--workload)\b/.test(word))
        ? "Everything after -- goes to your program. Move -w and the test's other options before --bin."
        : "Specify a workload, such as -w broadcast. Maelstrom's default, lin-kv, isn't supported.",
    )
  // As in Maelstrom, --node-count overrides the other options.
  const nodeIds = options.nodeCount === undefined ? parseNodeIds(options, cwd) : undefined
  return nodeIds
    ? { ...toTestSettings({ ...options, workload, nodeCount: nodeIds.length }), nodeIds }
    : toTestSettings({ ...options, workload })
}

/** The same test, with --real. */
export function formatRealTimeTest({ bin = [], ...options }: TestInvocation['options']): string {
  const words = Object.entries(testCommand.options).flatMap(([name, { flags }]) => {
    const flag = /--[\w-]+/.exec(flags)?.[0]
    const values = [options[name as keyof typeof options] ?? []].flat()
    return values.map((value) => (typeof value === 'boolean' ? flag : `${flag} ${quoteForShell(`${value}`)}`))
  })
  return `npx workbench test ${words.join(' ')} --real ${formatBinOption(bin)}`
}

function parseNodeIds(
  { nodesFile, nodeList, nodeId = [] }: TestInvocation['options'],
  cwd: string,
): string[] | undefined {
  if (nodesFile === undefined && nodeList === undefined && nodeId.length === 0) return undefined
  const listed = nodesFile === undefined ? '' : readNodesFile(resolve(cwd, nodesFile))
  if (listed.includes('\0'))
    throw new UserError('bad-nodes', `${nodesFile} isn't UTF-8 text. Save it as UTF-8, and try again.`)
  const ids = [listed, nodeList ?? '', ...nodeId].flatMap((text) => text.match(/[^\s,]+/g) ?? [])
  const invalid = ids.find((id) => !/^n\d+$/.test(id))
  if (invalid !== undefined) {
    const tip = /^\d+$/.test(invalid) ? ` For ${invalid} nodes, use --node-count ${invalid}.` : ''
    throw new UserError('bad-nodes', `Node IDs must look like n1, but got "${invalid}".${tip}`)
  }
  if (ids.length === 0 || ids.length > maxTestNodes || new Set(ids).size < ids.length)
    throw new UserError('bad-nodes', `Specify 1 to ${maxTestNodes} different node IDs, as in --nodes n1,n2.`)
  return ids
}

/** Stops reading at the limit, because the file may be a pipe, whose size isn't known in advance. */
function readNodesFile(file: string): string {
  const buffer = Buffer.alloc(maxNodesFileKb * 1024 + 1)
  let length = 0
  try {
    const descriptor = openSync(file, 'r')
    let count: number
    do {
      count = readSync(descriptor, buffer, length, buffer.length - length, null)
      length += count
    } while (count > 0 && length < buffer.length)
    closeSync(descriptor)
  } catch {
    throw new UserError('no-file', `Can't read ${file}. Check the path after --nodes-file.`)
  }
  if (length === buffer.length)
    throw new UserError(
      'bad-nodes',
      `${file} is larger than ${maxNodesFileKb} KB, the limit for --nodes-file. List 1 to ${maxTestNodes} node IDs in it, or use --node-count.`,
    )
  return decodeText(buffer.subarray(0, length))
}
