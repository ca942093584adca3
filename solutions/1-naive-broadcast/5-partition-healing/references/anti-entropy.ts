export { default } from '../solution.ts'
