/** The command cannot run as given: its message is printed, and the exit code is 2. */
export class CommandError extends Error {}
