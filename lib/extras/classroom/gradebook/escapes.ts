import { sanitize } from '../../../render/format/text.ts'

export const formulaStart = /^\s*([=+\-@＝＋－＠]|::)/

/** Removes terminal escapes, and defuses the formulas and workflow commands after a cell's start. */
export const escapeCell = (cell: string): string =>
  sanitize(cell)
    // In many locales, Excel splits cells at semicolons.
    .replace(/;(?=[ "]{0,8}[=+\-@])/g, ";'")
    .replaceAll('##[', '## [')

/** A teacher's text as the next gradebook has it. We save it in this form, so that our escapes never look like an edit. */
export const toWrittenText = (text: string): string => escapeCell(text).trim().replace(formulaStart, "'$&")
