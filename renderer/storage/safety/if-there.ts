/** `null` for a file or folder that does not exist. */
export async function ifThere<T>(entry: Promise<T> | undefined): Promise<T | null> {
  try {
    return (await entry) ?? null;
  } catch (error) {
    if (error instanceof DOMException && error.name === 'NotFoundError') return null;
    throw error;
  }
}
