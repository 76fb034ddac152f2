import { defaultsOf } from '../fields/field.ts';
import { PERSON } from '../fields/tables.ts';
import type { Person } from '../meeting.ts';

const { kind: _, name: __, ...details } = defaultsOf(PERSON);

/** The details of a person who is known only by name. */
export const BLANK_PERSON: Omit<Person, 'id' | 'kind' | 'name'> = details;
