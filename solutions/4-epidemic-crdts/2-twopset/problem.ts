export { default } from './mistakes/no-tombstones.ts'
