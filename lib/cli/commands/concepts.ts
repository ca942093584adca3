import { type Concept, loadConcepts } from '../../course/track/study/concepts.ts'
import { type ConceptLookup, findConcept } from '../../course/track/study/find-concept.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import { renderConcept, renderConceptList } from '../../ui/text/study/concept-text.ts'
import { wrap } from '../../ui/text/text.ts'
import type { Invocation } from '../command.ts'
import { didYouMean } from '../did-you-mean.ts'
import { filterByTask, loadStudyStyle, printEntries, resolveStudyScope } from '../study.ts'

export async function run(call: Invocation): Promise<number> {
  const { args, options, context } = call
  const study = resolveStudyScope(call)
  const all = loadConcepts(study.root, study.track)
  if (args.length > 0) await lookUp(all, args.join(' '), call)
  else if (study.task !== undefined || options.all || options.json)
    await printEntries(filterByTask(all, study), renderConcept, call)
  else {
    context.print(...renderConceptList(all, await loadStudyStyle(context)))
    context.notify(howToGoOn(all))
  }
  return 0
}

async function lookUp(all: Concept[], name: string, call: Invocation): Promise<void> {
  const { options, context } = call
  const found = findConcept(all, name)
  switch (found.kind) {
    case 'found':
      return printEntries([found.concept], renderConcept, call)
    case 'several': {
      if (options.json) return printEntries(found.concepts, renderConcept, call)
      const pen = await loadStudyStyle(context)
      context.print(
        ...wrap(haveToDo(name, found.concepts.length), pen.width),
        '',
        ...renderConceptList(found.concepts, pen),
      )
      return context.notify(whatOneMeans(found.concepts))
    }
    case 'unknown':
      throw new UserError('unknown-concept', unknown(name, found))
  }
}

type Unknown = Extract<ConceptLookup, { kind: 'unknown' }>

function unknown(name: string, { suggestions, mentions }: Unknown): string {
  const there = `There is no concept "${name}".`
  if (mentions.length === 0) return `${there} ${didYouMean(suggestions, seeList)}`
  return `${there} It is spoken of under ${list(mentions)}. ${seeList}`
}

function list(names: string[]): string {
  return new Intl.ListFormat('en', { type: 'conjunction' }).format(names)
}

const seeList = '`npx workbench concepts` lists them all.'
const haveToDo = (name: string, terms: number) =>
  `There is no concept "${name}" alone, but ${terms} terms have to do with it:`
const whatOneMeans = ([first]: Concept[]) =>
  `\nWhat one means: npx workbench concepts ${first?.term.toLowerCase()}`
const howToGoOn = (all: Concept[]) => `${whatOneMeans(all)}\nAll of a task: npx workbench concepts --task 1.1`
