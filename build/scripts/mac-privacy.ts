// What macOS needs from the app before it asks the user for the local network (Apple's TN3179) or a protected folder.
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { LANGUAGES, type Language } from '../../shared/domain/language.ts';

const REASONS: Readonly<Record<Language, { readonly network: string; readonly files: string }>> = {
  en: {
    network: 'Quorum syncs shared meetings with other devices on your network.',
    files: 'Quorum keeps your backups and Markdown folders up to date.',
  },
  de: {
    network: 'Quorum synchronisiert geteilte Meetings mit anderen Geräten in Ihrem Netzwerk.',
    files: 'Quorum hält Ihre Sicherungen und Markdown-Ordner aktuell.',
  },
  fr: {
    network: 'Quorum synchronise les réunions partagées avec d’autres appareils de votre réseau.',
    files: 'Quorum tient à jour vos sauvegardes et vos dossiers Markdown.',
  },
  es: {
    network: 'Quorum sincroniza las reuniones compartidas con otros dispositivos de la red.',
    files: 'Quorum mantiene al día las copias de seguridad y las carpetas de Markdown.',
  },
};

/** Releases before 0.10.0 backed up to Documents, and the user may choose any of these. */
const PLACES = [
  'DocumentsFolder',
  'DesktopFolder',
  'DownloadsFolder',
  'NetworkVolumes',
  'RemovableVolumes',
  'FileProviderDomain',
];

/** The entries of Info.plist that macOS shows in its permission prompts. */
export function usageDescriptions(language: Language): Record<string, string> {
  const { network, files } = REASONS[language];
  return {
    NSLocalNetworkUsageDescription: network,
    ...Object.fromEntries(PLACES.map((place) => [`NS${place}UsageDescription`, files])),
  };
}

/** Adds the translated prompts and a UUID of its own to the app in `folder`. Must run before signing. */
export function prepareMacApp(folder: string, name: string, appId: string): void {
  const contents = join(folder, `${name}.app`, 'Contents');
  for (const language of LANGUAGES) {
    const lines = Object.entries(usageDescriptions(language)).map(
      ([key, text]) => `"${key}" = ${JSON.stringify(text)};\n`,
    );
    const resources = join(contents, 'Resources', `${language}.lproj`);
    mkdirSync(resources, { recursive: true });
    writeFileSync(join(resources, 'InfoPlist.strings'), `\ufeff${lines.join('')}`, 'utf16le');
  }
  replaceUuid(join(contents, 'MacOS', name), appId);
}

const MACH_O = { magic: 0xfeedfacf, commandCountAt: 16, commandsAt: 32, uuidCommand: 0x1b };

/** macOS ties local network access to the program's UUID, which all apps on one version of Electron would share. */
function replaceUuid(program: string, appId: string): void {
  const bytes = readFileSync(program);
  const count = bytes.readUInt32LE(0) === MACH_O.magic ? bytes.readUInt32LE(MACH_O.commandCountAt) : 0;
  // Each load command starts with its type and its size, four bytes each.
  for (let index = 0, at = MACH_O.commandsAt; index < count; index++, at += bytes.readUInt32LE(at + 4)) {
    if (bytes.readUInt32LE(at) !== MACH_O.uuidCommand) continue;
    const uuid = bytes.subarray(at + 8, at + 24);
    createHash('sha256').update(appId).update(uuid).digest().copy(uuid);
    writeFileSync(program, bytes);
    return;
  }
  throw new Error(`${program} is not a Mach-O program for one processor with a UUID.`);
}
