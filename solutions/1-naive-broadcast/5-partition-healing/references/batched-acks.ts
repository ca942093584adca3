export { default } from '../variants/batched-acks.ts'
