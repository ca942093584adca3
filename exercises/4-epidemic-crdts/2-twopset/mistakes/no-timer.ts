export { noTimer } from '../../1-gset/mistakes/no-timer.ts'
