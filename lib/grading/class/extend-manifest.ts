import { UserError } from '../../common/user-error.ts'
import { compareNaturally } from './overview.ts'
import type { ClassLearner, ClassManifest, ClassTask } from './records.ts'
import { formatShard } from './shard.ts'

export type ExtendedManifest = {
  manifest: ClassManifest
  /** Maps a learner's name in the new run to their name in the report, if the two can differ. */
  names: Map<string, string>
}

/**
 * Adds a run to the report that `previous` describes. For its own tasks, the run replaces its learners' results. If it's
 * from a task's original folder, it also drops the learners who have left that folder. All other results are kept. A shard
 * keeps nothing, because it's merged into such a report later. Throws a UserError if the run would overwrite another
 * shard, or if a shard would overwrite a whole report.
 */
export function extendManifest(previous: ClassManifest | undefined, run: ClassManifest): ExtendedManifest {
  if (previous !== undefined && previous.shard?.part !== run.shard?.part) {
    const contents = previous.shard ? `shard ${formatShard(previous.shard)}` : 'the report of a whole class'
    throw new UserError(
      'report-in-use',
      `The report folder holds ${contents}, which this run would overwrite. Choose another folder with --report.`,
    )
  }
  if (previous === undefined || run.shard !== undefined) return { manifest: run, names: new Map() }

  const isKept = (number: string) => !run.tasks.some(({ task }) => task === number)
  const findEarlier = (number: string) => previous.tasks.find(({ task }) => task === number)
  const supplements = run.tasks
    .filter(({ task, source }) => source !== (findEarlier(task)?.source ?? source))
    .map(({ task }) => task)
  const names = matchLearners(previous.learners, run.learners)
  const present = new Set(names.values())
  const absent = previous.learners
    .filter(({ name }) => !present.has(name))
    .map((learner) =>
      keepTasks(
        learner,
        (task) => isKept(task) || [...supplements, ...(learner.addedTasks ?? [])].includes(task),
      ),
    )
    .filter(({ tasks }) => tasks.length > 0)
  const kept = new Map(previous.learners.map((learner) => [learner.name, keepTasks(learner, isKept)]))
  const graded = run.learners.map((learner): ClassLearner => {
    const name = names.get(learner.name) ?? learner.name
    const { tasks = [], lateTasks = [], addedTasks = [], account } = kept.get(name) ?? {}
    const added = [...addedTasks, ...supplements]
    return {
      name,
      account: learner.account ?? account,
      tasks: [...tasks, ...learner.tasks].sort(compareNaturally),
      lateTasks: [...lateTasks, ...learner.lateTasks].sort(compareNaturally),
      addedTasks: added.length > 0 ? added : undefined,
    }
  })
  const updated = run.tasks.map((entry): ClassTask => {
    const earlier = findEarlier(entry.task) ?? entry
    const keepsResults = absent.some(({ tasks }) => tasks.includes(entry.task))
    const isolation = keepsResults && earlier.isolation === 'processes' ? 'processes' : entry.isolation
    return { ...entry, isolation, source: earlier.source, points: entry.points ?? earlier.points }
  })
  const tasks = [...previous.tasks.filter(({ task }) => isKept(task)), ...updated].sort((a, b) =>
    compareNaturally(a.task, b.task),
  )
  const files = run.files.map((file) => ({ ...file, learner: file.learner && names.get(file.learner) }))
  return { manifest: { ...run, tasks, files, learners: sortLearners([...absent, ...graded]) }, names }
}

function keepTasks(learner: ClassLearner, isKept: (task: string) => boolean): ClassLearner {
  const { tasks, lateTasks, addedTasks } = learner
  return {
    ...learner,
    tasks: tasks.filter(isKept),
    lateTasks: lateTasks.filter(isKept),
    addedTasks: addedTasks?.filter(isKept),
  }
}

export function sortLearners(learners: ClassLearner[]): ClassLearner[] {
  return learners.toSorted((a, b) => (a.name < b.name ? -1 : 1))
}

/** A name is unique only within one export: it depends on whether a namesake submitted that week. So IDs come first. */
function matchLearners(known: ClassLearner[], arriving: ClassLearner[]): Map<string, string> {
  const getKey = ({ account }: ClassLearner) => account && `${account.platform} ${account.id}`
  const byAccount = new Map(known.map((learner) => [getKey(learner), learner]))
  const unmatched = new Map(known.map((learner) => [learner.name, learner]))
  const taken = new Set(unmatched.keys())
  const names = new Map<string, string>()
  for (const learner of arriving) {
    const match = learner.account && byAccount.get(getKey(learner))
    if (match === undefined || !unmatched.has(match.name)) continue
    unmatched.delete(match.name)
    names.set(learner.name, match.name)
  }
  for (const { name, account } of arriving) {
    if (names.has(name)) continue
    const namesake = unmatched.get(name)
    // Moodle numbers the participants of each assignment separately, so only Canvas IDs tell two people apart.
    const isOtherPerson = namesake?.account?.platform === 'canvas' && account?.platform === 'canvas'
    const reportName = namesake && !isOtherPerson ? name : findFreeName(name, account?.id, taken)
    taken.add(reportName)
    names.set(name, reportName)
  }
  return names
}

function findFreeName(name: string, id: string | undefined, taken: Set<string>): string {
  const preferred = taken.has(name) && id !== undefined ? `${name} (${id})` : name
  let candidate = preferred
  for (let count = 2; taken.has(candidate); count++) candidate = `${preferred} #${count}`
  return candidate
}
