/** Written to each new workspace. */
export const readme = `# Gossip Workbench

Each source file is your program for one task. The workbench restores missing
files and never overwrites your work.

    npx workbench start        choose a task, read it, grade it
    npx workbench grade 1.1    grade your program for task 1.1
    npx workbench hint 1.1     show a hint
    npx workbench reset 1.1    back up your file and restart task 1.1

\`.workbench/\` holds your progress, recent runs, and type declarations for your
editor. Deleting it erases your progress.

## Unit tests

\`tests/example.test.ts\` tests your program for task 1.5 on a simulated cluster,
so it fails until you solve that task. Run it from this folder:

    npx vitest run

That works as is inside a clone of the workbench. Elsewhere, install vitest:

    npm install --save-dev vitest@4

If you installed the workbench globally, tests can't import it, so install both
in this folder instead:

    npm init --yes
    npm install --save-dev vitest@4 path/to/gossip-workbench-<version>.tgz
`
