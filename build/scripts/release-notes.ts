import { fail, ok, type Result } from '../../shared/base/result.ts';

/** The changelog's section for a tag, which must name this version. */
export function releaseNotes(tag: string, version: string, changelog: string): Result<string, string> {
  if (tag !== `v${version}`) return fail(`The tag is ${tag}, but package.json has version ${version}.`);
  const sections = changelog.replaceAll('\r\n', '\n').split(/^## /m);
  const notes = sections
    .find((section) => section.startsWith(`${version}\n`))
    ?.slice(version.length)
    .trim();
  return notes ? ok(notes) : fail(`CHANGELOG.md has no section for ${version}.`);
}
