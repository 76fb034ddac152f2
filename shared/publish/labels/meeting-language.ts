import { LANGUAGES, type Language } from '../../domain/language.ts';
import type { MeetingRecord } from '../../domain/meeting.ts';
import { agendaItems } from '../../domain/plan/find-item.ts';
import { plainText } from '../../domain/registers/registers.ts';
import { isReviewItem, REVIEW_TITLES } from '../../domain/series/standing.ts';
import { dominantLanguage } from './script-language.ts';

/** Frequent words that are rare in the other three languages and in their neighbours (Dutch, Italian, Portuguese). */
const STOP_WORDS: Readonly<Record<Language, string>> = {
  en: 'the and of to is are for with that this will be we it from not by have',
  de: 'der und ist wird werden mit für von nicht eine einer ein keine auf zum zur wir sind bis vor',
  fr: 'les et est sont pour avec dans une du au aux pas nous sur été cette être à',
  es: 'el los las y es hay pero muy sin hasta también fue están según reunión sus',
};
/** Short notes often have no stop word. These signs are too weak to detect a language, but enough to keep one. */
const WEAK_SIGNS: Readonly<Record<Language, RegExp>> = {
  en: /^(?:at|has|should|next|done|.{3,}ed)$/,
  de: /^(?:die|das|den|dem|zu|im)$|ß|[äöü].{1,6}t$|..ung$/,
  fr: /^(?:le|des|ce|il|qui|l|qu)$|[èêç]|.{4}ée?s?$/,
  es: /^(?:del|con|por|para|una)$|ñ|ón$|..ad[oa]s?$/,
};
/** Another language replaces the stored one only with more than this many times its lines. */
const OVERWHELMING = 4;
const MIN_DISTINCT_WORDS = 3;
const SAMPLED_ITEMS = 40;

/** The language that was chosen for the meeting; else the one its texts are clearly in; else its series'; else `fallback`. */
export function meetingLanguage(record: MeetingRecord, fallback: Language = 'en'): Language {
  return record.meta.language ?? detectedLanguage(record) ?? storedLanguage(record) ?? fallback;
}

export function storedLanguage(record: MeetingRecord): Language | undefined {
  return record.meta.language ?? record.meta.seriesLanguage ?? reviewLanguage(record);
}

/** An English title proves nothing: releases up to 0.5 gave it to every series with few words. */
function reviewLanguage({ days }: MeetingRecord): Language | undefined {
  const title = agendaItems(days).find(isReviewItem)?.title;
  return LANGUAGES.find((language) => language !== 'en' && REVIEW_TITLES[language] === title);
}

/** The language that the meeting's texts are clearly in, if any. Mixed texts are in the `expected` one. */
export function detectedLanguage(
  record: MeetingRecord,
  expected: Language | undefined = storedLanguage(record),
): Language | undefined {
  const texts = sampledTexts(record);
  const detected = byStopWords(wordsOf(texts.join(' ')), MIN_DISTINCT_WORDS);
  if (!detected || !expected || detected === expected) return detected;
  // Lines count, not words, so that one wordy writer does not outweigh the rest. Quorum may have written the titles left out.
  const lines = texts
    .filter((text) => text !== record.meta.title && !Object.values(REVIEW_TITLES).includes(text))
    .flatMap((text) => text.split('\n').map(wordsOf))
    .map(
      (words) => byStopWords(words, 1) ?? (words.some((word) => WEAK_SIGNS[expected].test(word)) && expected),
    );
  const count = (language: Language): number => lines.filter((each) => each === language).length;
  return count(detected) > OVERWHELMING * count(expected) ? detected : expected;
}

function wordsOf(text: string): readonly string[] {
  return text.toLowerCase().match(/\p{L}+/gu) ?? [];
}

function byStopWords(words: readonly string[], minDistinct: number): Language | undefined {
  const [best] = LANGUAGES.map((language) => {
    const stopWords = new Set(STOP_WORDS[language].split(' '));
    return { language, hits: words.filter((word) => stopWords.has(word)) };
  }).sort((a, b) => b.hits.length - a.hits.length);
  return best && new Set(best.hits).size >= minDistinct ? best.language : undefined;
}

/** The language of a meeting that is mostly written in another script than Quorum's labels, or in Vietnamese. */
export const writtenLanguage = (record: MeetingRecord): string | undefined =>
  dominantLanguage(sampledTexts(record));

function sampledTexts({ meta, overview, days }: MeetingRecord): readonly string[] {
  const texts = agendaItems(days)
    .slice(0, SAMPLED_ITEMS)
    .flatMap(({ title, prep, minutes }) => [title, plainText(prep), plainText(minutes)]);
  return [meta.title, ...(overview ? [plainText(overview)] : []), ...texts];
}
