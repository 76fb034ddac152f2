/**
 * Whether the event being handled is the second half of a double click.
 * A busy page can handle the two halves seconds apart, so the time between them does not tell.
 */
export const isSecondClick = (): boolean => window.event instanceof MouseEvent && window.event.detail === 2;
