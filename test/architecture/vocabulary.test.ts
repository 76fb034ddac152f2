// The terms under Vocabulary in docs/architecture.md: a retired one does not come back.
import { expect, test } from 'vitest';
import { MESSAGES as de } from '../../shared/i18n/messages/de.ts';
import { MESSAGES as en } from '../../shared/i18n/messages/en.ts';
import { AMERICAN_TERMS } from '../../shared/i18n/messages/en-us.ts';
import { MESSAGES as es } from '../../shared/i18n/messages/es.ts';
import { MESSAGES as fr } from '../../shared/i18n/messages/fr.ts';

const ENGLISH =
  /\btasks?\b|\bactions?\b(?! item)|\b(?:a|the|add|untitled|two) blocks?\b|^blocks?\b|\brelay\b|\blibrary|(?:version|copy) of Quorum|(?:newer|older) version\b|(?:working|safety|your|their|this|export a) cop(?:y|ies)/i;
const LANGUAGES = [
  ['en', en, ENGLISH, /\btopic/i],
  ['en-US', AMERICAN_TERMS, ENGLISH, /\btopic/i],
  [
    'de',
    de,
    /\b(?:Aktion|Task|Block\b|Blöcke|Relay|Bibliothek|Backup|Fassung)|Quorum-Version|Version von Quorum|(?:Arbeits|Sicherheits|Ihre )kopie/i,
    /\bthem(?:a|en)/i,
  ],
  [
    'fr',
    fr,
    /tâche|bibliothèque|\bblocs?\b|\brelais\b|exemplaire|version (?:de Quorum|plus récente)|(?:votre|sa|cette) copie|copie de travail/i,
    /\bsujet/i,
  ],
  [
    'es',
    es,
    /\bacciones\b|\bbloques?(?![a-zó])|\brelé|biblioteca|versión (?:de Quorum|más reciente)|(?:su|esta) copia(?! de seguridad)|copia de trabajo/i,
    /\btemas?\b/i,
  ],
] as const;

/** The view's name, and a CSV heading. */
const KEPT = ['common.view.actions', 'actions.action'];
/** Where a parked topic or the topic inbox is meant, and Spanish for "theme". */
const ABOUT_TOPICS =
  /^(?:actions\.remarks\.|series\.|editor\.kind\.topic$|plan\.next\.followUp$|share\.archive\.documents$|settings\.theme$)/;

test.each(LANGUAGES)('%s has no retired term', (_, catalog, retired, topic) => {
  const faults = Object.entries(catalog).filter(([key, pattern]) => {
    const words = pattern.replace(/\{\w+[,}]/g, '');
    return !KEPT.includes(key) && (retired.test(words) || (topic.test(words) && !ABOUT_TOPICS.test(key)));
  });
  expect(faults).toEqual([]);
});
