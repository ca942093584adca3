import { truncate } from '../../text/text.ts'
import { position, type ScreenLayout, windowAround } from '../layout.ts'
import type { ScreenContext, ScreenView } from '../screen-view.ts'
import { chosenText, type ListedText, listedTexts } from './list.ts'
import type { StudyState } from './state.ts'

/** What is looked for, and below it the part of the list around the cursor. */
export function studyListScreen(
  study: StudyState,
  { width }: ScreenLayout,
  height: number,
  tools: ScreenContext,
): Pick<ScreenView, 'body' | 'isScreenReader' | 'info'> {
  const { paint, symbols } = tools
  const listed = listedTexts(study)
  const chosen = listed.findIndex(({ at }) => at === chosenText(study)?.at)
  const room = height - 1
  const { first, end } = windowAround(listed.length, room, chosen)
  const lines = listed.slice(first, end).map(({ name }, index) => {
    const line = truncate(name, width - 1, symbols.ellipsis)
    return first + index === chosen ? paint('selected', `${symbols.pointer}${line}`) : ` ${line}`
  })
  return {
    body: [queryLine(study, tools), ...(listed.length === 0 ? [nothingFound] : lines)],
    isScreenReader: [queryLine(study, tools), spokenText(listed, chosen)],
    info: position(first, room, listed.length, tools),
  }
}

/** Read out is the text at the cursor, and where in the list it is. */
function spokenText(listed: readonly ListedText[], chosen: number): string {
  const text = listed[chosen]
  return text === undefined ? nothingFound : `${text.name}; ${chosen + 1} of ${listed.length}`
}

function queryLine({ list }: StudyState, { paint, isScreenReader }: ScreenContext): string {
  const query = list?.query ?? ''
  if (isScreenReader)
    return query === '' ? 'Choose a text, or type words of its name' : `Looking for ${query}`
  if (query === '') return `${paint('accent', '/')} ${paint('selected', ' ')}${paint('quiet', typeToFind)}`
  return `${paint('accent', '/')} ${query}${paint('selected', ' ')}`
}

const typeToFind = ' type words to look for'
const nothingFound = 'Nothing here has these words in its name.'
