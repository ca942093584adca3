/** The names under which stack traces show the two scripts of a realm. */
export const programScriptName = 'workbench:program'
export const realmScriptName = 'workbench:realm'
