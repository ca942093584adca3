import { debugCommands } from './definitions/debug.ts'
import { experimentCommands } from './definitions/experiment.ts'
import { learnCommands } from './definitions/learn.ts'
import { maelstromCommands } from './definitions/maelstrom.ts'
import { setupCommands } from './definitions/setup.ts'
import { studyCommands } from './definitions/study.ts'
import { teachCommands } from './definitions/teach.ts'

/** The public commands by heading, in the order that `--help` lists them. */
export const helpGroups = {
  Learn: learnCommands,
  Debug: debugCommands,
  Experiment: experimentCommands,
  Study: studyCommands,
  Teach: teachCommands,
  Maelstrom: maelstromCommands,
  Setup: setupCommands,
}

export const commands = Object.values(helpGroups).flat()
