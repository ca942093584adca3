export { default } from './mistakes/sells-full-inventory.ts'
