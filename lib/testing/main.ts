// `gossip-workbench/testing`. api.ts has the types and their documentation.
import { requireCurrentBuild } from '../course/installation/build-guard.ts'
import { findPackageRoot } from '../course/track/root.ts'

requireCurrentBuild(findPackageRoot())

export { createCluster } from './cluster.ts'
export { grade } from './grade.ts'
