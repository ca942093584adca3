/** Windows has no signals, file modes, FIFOs, `sh` or `ps`, and only administrators can create symlinks to files. */
export const isWindows = process.platform === 'win32'
