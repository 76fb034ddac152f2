import { beforeEach, describe, expect, it } from 'vitest';
import { type AckTracker, createAckTracker } from '../../../../renderer/sync/mesh/ack-tracker.ts';

let acks: AckTracker;
beforeEach(() => {
  acks = createAckTracker();
  acks.reopen();
});

describe('frames that go out', () => {
  it('confirm nothing before all that the other lacked is among them', () => {
    const early = acks.stamp(3);
    acks.acknowledge(early);
    expect(acks.confirmed).toBe(0);
    acks.stamp(4, true);
    const later = acks.stamp(5);
    acks.acknowledge({ ...later, seq: later.seq - 1 });
    expect(acks.confirmed).toBe(4);
    acks.acknowledge(later);
    expect(acks.confirmed).toBe(5);
  });

  it('confirm from the moment on at which both documents were equal', () => {
    acks.settle(7);
    expect(acks.confirmed).toBe(7);
    acks.acknowledge(acks.stamp(8));
    expect(acks.confirmed).toBe(8);
  });

  it('of before a new opening confirm nothing after it', () => {
    acks.settle(1);
    const lost = acks.stamp(2);
    acks.reopen();
    acks.acknowledge(lost);
    expect(acks.confirmed).toBe(1);
  });

  it('confirm nothing after something was left out, until all is sent', () => {
    acks.settle(1);
    acks.skip();
    acks.acknowledge(acks.stamp(3));
    expect(acks.confirmed).toBe(1);
    acks.acknowledge(acks.stamp(3, true));
    expect(acks.confirmed).toBe(3);
  });

  it('that carry only presence count, but confirm nothing', () => {
    acks.settle(0);
    acks.acknowledge(acks.stamp(null));
    expect(acks.confirmed).toBe(0);
  });
});

describe('frames that come in', () => {
  const took = (...seqs: number[]) => {
    for (const seq of seqs) acks.took({ epoch: 1, seq }, false);
    return acks.ack.seq;
  };

  it('are acknowledged as far as none is missing', () => {
    expect(took(1, 2)).toBe(2);
    expect(took(4, 5)).toBe(2);
    expect(took(3)).toBe(5);
    expect(took(3, 1)).toBe(5);
  });

  it('with everything in them make up for what is missing before', () => {
    took(1, 4);
    acks.took({ epoch: 1, seq: 3 }, true);
    expect(acks.ack.seq).toBe(4);
  });

  it('begin anew when the other end opened anew, and late ones of before do not count', () => {
    took(1, 2, 3);
    acks.took({ epoch: 2, seq: 1 }, false);
    took(4);
    expect(acks.ack).toEqual({ epoch: 2, seq: 1 });
  });
});
