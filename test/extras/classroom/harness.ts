// Bundled with the commands' harness, so that a test can reach the copy of this class that they use.
export { WorkerLauncher } from '../../../lib/extras/classroom/worker-launcher.ts'
