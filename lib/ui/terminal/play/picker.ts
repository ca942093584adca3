import type { Body } from '../../../simulator/protocol/message.ts'

const linkDirections = ['both', 'outgoing', 'incoming'] as const
export type LinkDirection = (typeof linkDirections)[number]

export type ListPicker = { index: number } & (
  | { kind: 'menu' | 'stub' | 'leave' | 'request' | 'message' | 'loss' | 'latency' | 'skew' }
  | { kind: 'link'; direction: LinkDirection }
  | { kind: 'partition'; direction: LinkDirection; side: string[] }
)

/** `cursor` is an index into `characters`. */
export type RequestEditor = { kind: 'editor'; characters: string[]; cursor: number }

export type Picker = ListPicker | RequestEditor

export type PickerAction =
  /** `count` is the number of choices. */
  | { kind: 'play-select'; by: number; count: number }
  | { kind: 'play-direction' | 'play-cursor'; by: number }
  | { kind: 'play-toggle-side'; node: string }
  | { kind: 'play-type'; character: string }
  | { kind: 'play-erase' }

export function reducePicker(picker: Picker, action: PickerAction): Picker {
  if (picker.kind === 'editor') return reduceEditor(picker, action)
  if (action.kind === 'play-select')
    return { ...picker, index: clamp(picker.index + action.by, action.count - 1) }
  if (action.kind === 'play-direction' && 'direction' in picker) {
    const index = (linkDirections.indexOf(picker.direction) + action.by) % linkDirections.length
    return { ...picker, direction: linkDirections.at(index) ?? 'both' }
  }
  if (action.kind === 'play-toggle-side' && picker.kind === 'partition') {
    const others = picker.side.filter((node) => node !== action.node)
    return { ...picker, side: others.length < picker.side.length ? others : [...others, action.node] }
  }
  return picker
}

/** The cursor starts before the closing brace, where the last value ends. */
export function openEditor(body: Body): RequestEditor {
  const characters = [...JSON.stringify(body)]
  return { kind: 'editor', characters, cursor: characters.length - 1 }
}

/** Undefined unless the text is a JSON object with a string `type`. */
export function parseRequest({ characters }: RequestEditor): Body | undefined {
  try {
    const body = JSON.parse(characters.join(''))
    return typeof body?.type === 'string' ? body : undefined
  } catch {
    return undefined
  }
}

function reduceEditor(editor: RequestEditor, action: PickerAction): RequestEditor {
  const { characters, cursor } = editor
  if (action.kind === 'play-cursor')
    return { ...editor, cursor: clamp(cursor + action.by, characters.length) }
  if (action.kind === 'play-type')
    return { ...editor, characters: characters.toSpliced(cursor, 0, action.character), cursor: cursor + 1 }
  if (action.kind === 'play-erase' && cursor > 0)
    return { ...editor, characters: characters.toSpliced(cursor - 1, 1), cursor: cursor - 1 }
  return editor
}

const clamp = (value: number, max: number) => Math.max(0, Math.min(max, value))
