// `gossip-workbench/testing`. api.ts has the types and their documentation.

export { createCluster } from './cluster.ts'
export { grade } from './grade.ts'
