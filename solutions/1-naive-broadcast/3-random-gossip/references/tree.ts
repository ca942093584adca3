export { default } from '../../2-tree-topology/solution.ts'
