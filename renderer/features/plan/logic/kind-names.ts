export const KIND_NAMES = {
  topic: 'plan.topic',
  round: 'plan.round',
  break: 'common.kind.break',
  close: 'common.kind.close',
} as const;
