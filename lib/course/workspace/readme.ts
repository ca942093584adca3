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
`
