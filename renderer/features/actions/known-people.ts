import * as known from '../../../shared/domain/people/known-people.ts';

export type KnownPeople = known.KnownPeople;

export const knowPeople: typeof known.knowPeople = known.knowPeople;
