// `gossip-workbench/testing`. api.ts has the types and their documentation.
import { engines } from '../../package.json'
import { requireCurrentBuild } from '../course/installation/build-guard.ts'
import { findPackageRoot } from '../course/track/root.ts'

const minNodeVersion = engines.node.replace('>=', '')
if (process.versions.node.localeCompare(minNodeVersion, 'en', { numeric: true }) < 0)
  throw new Error(
    `Gossip Workbench needs Node ${minNodeVersion} or later, but this is Node ${process.versions.node}.`,
  )
requireCurrentBuild(findPackageRoot())

export { createCluster } from './cluster.ts'
export { grade } from './grade.ts'
