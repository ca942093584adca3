import { pluralize } from '../../common/format.ts'
import type { Report } from '../../report/report.ts'

/** What the schedule search covered. Empty if it didn't run, or if it found the report's counterexample. */
export function describeSearch({ task, search }: Pick<Report, 'task' | 'search'>): string {
  const advice = `Try \`npx workbench explore ${task}\`.`
  switch (search?.kind) {
    case undefined:
      return ''
    case 'exhaustive': {
      const { schedules, nodes, values, faults, messagesPerLink } = search
      const size = `${pluralize(nodes, 'node')}, ${pluralize(values, 'request')} and at most ${pluralize(faults, 'fault')}`
      const bound = messagesPerLink === 1 ? 'message' : pluralize(messagesPerLink, 'message')
      return `The schedule search found no counterexample in ${pluralize(schedules, 'schedule')}: ${size}, up to the first ${bound} on a link.`
    }
    case 'too-many-schedules':
      return `The schedule search didn't finish, because this program has too many schedules. ${advice}`
    case 'too-heavy':
      return "The schedule search didn't finish, because one schedule was too heavy to run."
    case 'crashed':
      return `The schedule search didn't finish, because ${search.detail}. ${advice}`
  }
}
