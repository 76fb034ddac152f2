/** One meeting could not be backed up. */
export class BackupError extends Error {
  readonly title: string;

  constructor(title: string, cause: Error) {
    super(`“${title}” was not backed up. ${cause.message}`, { cause });
    this.title = title;
  }
}
