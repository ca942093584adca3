export { default } from './mistakes/merge-overwrites-set.ts'
