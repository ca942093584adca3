/** The failure message of every snapshot that the "update" script in package.json rewrites. */
export const updateAdvice = 'If you meant to change this output, run `npm run update`'
