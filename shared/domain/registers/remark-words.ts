export { LINE_KINDS as REMARK_WORDS, remarkState } from '../../text/line-kinds.ts';
