export { default } from './mistakes/missing-in-reply-to.ts'
