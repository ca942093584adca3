import path from 'node:path'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { benchFanout } from './fanout.ts'
import { benchFirstFailure, benchTuning } from './first-failure.ts'
import { benchGo } from './go.ts'
import { benchGrade } from './grade.ts'
import { benchHeavy, benchMessages } from './heavy.ts'
import { benchNodes } from './nodes.ts'
import { benchRace } from './race.ts'
import { benchMemory, benchScreens } from './screens.ts'
import { benchStartup } from './startup.ts'
import { benchTable } from './table.ts'
import { benchVerdict } from './verdict.ts'
import { benchWhy } from './why.ts'

const root = findPackageRoot()
const [name, argument] = process.argv.slice(2)
if (name === 'verdict') await benchVerdict(root)
else if (name === 'why') await benchWhy(root, argument && path.resolve(argument))
else if (name === 'grade' && argument !== undefined) await benchGrade(root, path.resolve(argument))
else if (name === 'failure' && argument !== undefined) await benchFirstFailure(root, path.resolve(argument))
else if (name === 'tuning' && argument !== undefined) await benchTuning(root, path.resolve(argument))
else if (name === 'startup' && argument !== undefined) benchStartup(root, path.resolve(argument))
else if (name === 'fanout') await benchFanout(root)
else if (name === 'table') await benchTable(root, argument && path.resolve(argument))
else if (name === 'nodes') await benchNodes(root)
else if (name === 'messages') await benchMessages(root)
else if (name === 'heavy') await benchHeavy(root)
else if (name === 'go') await benchGo(root)
else if (name === 'race') await benchRace(root)
else if (name === 'memory') await benchMemory(root)
else if (name === 'screens') await benchScreens(root)
else {
  console.error(
    'Usage: npm run bench -- verdict | why [another built checkout] | grade <another built checkout> | failure <another built checkout> | tuning <another built checkout> | startup <another built checkout> | fanout | table [another built checkout] | heavy | go | race | nodes | messages | memory | screens',
  )
  process.exitCode = 2
}
