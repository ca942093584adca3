/** The file names of a realm's scripts in stack traces. */
export const programScriptName = 'workbench:program'
export const realmScriptName = 'workbench:realm'
