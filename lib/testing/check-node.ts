// An entry point of its own, so that it runs before any module that needs a newer Node.js.
import { engines } from '../../package.json'

const minNodeVersion = engines.node.replace('>=', '')
if (process.versions.node.localeCompare(minNodeVersion, 'en', { numeric: true }) < 0)
  throw new Error(
    `Gossip Workbench needs Node ${minNodeVersion} or later, but this is Node ${process.versions.node}.`,
  )
