/*
 * Forwarded votes with linearizable reads: the rules L6, R1, R2 and R3; see docs/internals/models.md. Three nodes have all roles. Node 1
 * leads ballot 1, and never learns that node 2 is elected with ballot 2.
 *
 * A vote, a watermark or a forwarded vote stays true once it is sent. So the model has no queues: a receiver may act on such a fact at any
 * later time, or never, which covers lost, late, repeated and reordered messages.
 */
#include "rules.h"

#define SLOTS 2

/* Each rule has the property that fails without it. check.sh reads these lines. */
mtype = {
  L6_forwarded_vote_is_durable, /* only_chosen */
  L6_own_vote_is_durable,       /* only_chosen */
  L6_votes_share_ballot,        /* only_chosen */
  L6_voters_differ,             /* only_chosen */
  L6_slots_are_consecutive,     /* only_chosen */
  L6_one_vote_is_forwarded,     /* no_stale_read */
  R1_quorum_confirms,           /* no_stale_read */
  R1_awaits_recovery,           /* no_stale_read */
  R2_learner_confirms,          /* no_stale_read */
  R2_leader_confirms,           /* no_stale_read */
  R2_acceptors_differ,          /* no_stale_read */
  R2_promise_follows_read,      /* no_stale_read */
  R2_acceptor_may_vote,         /* no_stale_read */
  R2_awaits_recovery,           /* no_stale_read */
  R3_with_round,                /* no_stale_read */
  R3_without_round,             /* no_stale_read */
  P2_adopts_votes               /* agreement */
};

mtype = { Idle, Requested, Recovering, Captured };

/* The properties. */
mtype = { only_chosen, agreement, no_stale_read };

/* Nodes, ballots and slots count from 1. A batch is named by the ballot that first proposed it. */
typedef Leadership {
  bool is_elected;
  byte recovered_to, chosen_to, forwarded_to;
  byte batch[SLOTS + 1];
  byte voters[SLOTS + 1]
};

Leadership ballots[3];
byte promised[4] = 1;

/* What any learner has applied, and so may have acknowledged or shown to a reader. */
byte applied[SLOTS + 1], applied_to;

/* One read at a time, at any node. It must see all slots up to its floor. */
mtype reading = Idle;
byte read_floor, reader_promise, read_ballot, read_index, confirmers;

hidden byte slot;

#define IS_QUORUM(set) (((set) & ((set) - 1)) != 0)
#define MAX(x, y) ((x) > (y) -> (x) : (y))
#define VOTED(n, b, s) IN(ballots[b].voters[s], n)
#define CHOSEN_IN(b, s, value) (IS_QUORUM(ballots[b].voters[s]) && ballots[b].batch[s] == value)

/* VoteForwarding.ReadIndex. */
#define AHEAD(b) MAX(ballots[b].chosen_to, ballots[b].forwarded_to)
#define READ_INDEX(rule, b) (HAS(rule) -> AHEAD(b) : ballots[b].chosen_to)

/* VoteTally. */
#define HAS_LEADER_VOTE(b, s) (HAS(L6_one_vote_is_forwarded) -> s <= ballots[b].forwarded_to : VOTED(b, b, s))
#define HAS_OWN_VOTE(n, b, s) BY(L6_own_vote_is_durable, VOTED(n, b, s) || (!HAS(L6_votes_share_ballot) && VOTED(n, 3 - b, s)))
#define IS_DECIDED(n, b, s) (s <= ballots[b].chosen_to || (HAS_LEADER_VOTE(b, s) && HAS_OWN_VOTE(n, b, s) && BY(L6_voters_differ, n != b)))

/* What is applied during a read matters to it only through phase 1, so after the election the search postpones that. */
#define MAY_APPLY(n, b, s) ((reading == Idle || !ballots[2].is_elected) \
  && IS_DECIDED(n, b, s) && BY(L6_slots_are_consecutive, IS_DECIDED(n, b, 1)))

/* Leading.IsConfirmedWithoutRound. */
#define NEEDS_NO_ROUND(b) (BY(R2_learner_confirms, reader_promise == b) && BY(R2_leader_confirms, promised[b] == b) \
  && BY(R2_awaits_recovery, ballots[b].chosen_to >= ballots[b].recovered_to))

inline vote(n, b, s) {
  ballots[b].is_elected && promised[n] <= b && s > ballots[b].chosen_to && !VOTED(n, b, s) ->
  promised[n] = b;
  ballots[b].voters[s] = ballots[b].voters[s] | ONLY(n)
}

inline apply(b, last) {
  for (slot : 1 .. last) {
    check(only_chosen, CHOSEN_IN(1, slot, ballots[b].batch[slot]) || CHOSEN_IN(2, slot, ballots[b].batch[slot]));
    check(agreement, applied[slot] == 0 || applied[slot] == ballots[b].batch[slot]);
    applied[slot] = ballots[b].batch[slot]
  }
  applied_to = MAX(applied_to, last)
}

/* Phase 1 of ballot 2 with the promises of two acceptors. It skips the slots that a learner has reported as applied. */
inline elect(one, other, skipped) {
  !ballots[2].is_elected && promised[one] == 2 && promised[other] == 2 ->
  ballots[2].chosen_to = skipped;
  for (slot : 1 .. SLOTS) {
    if
    :: slot <= skipped || VOTED(one, 1, slot) || VOTED(other, 1, slot) ->
      ballots[2].batch[slot] = (slot <= skipped || HAS(P2_adopts_votes) -> 1 : 2);
      ballots[2].recovered_to = slot
    :: else -> ballots[2].batch[slot] = 2
    fi
  }
  ballots[2].is_elected = true
}

/* A read that had waited before its request would have a lower floor. A leader's own acceptor does not count twice. */
inline request(n, promise) {
  reading = Requested;
  read_floor = applied_to;
  reader_promise = (BY(R2_acceptors_differ, promise != n) -> promise : 0)
}

/* At worst the learner has applied the read index and nothing more. */
inline serve() {
  check(no_stale_read, read_index >= read_floor);
  reading = Idle;
  read_floor = 0;
  read_ballot = 0;
  read_index = 0;
  confirmers = 0
}

/* An index that covers the floor is right whenever it is released, so the search does not follow its round. */
inline capture() {
  if
  :: read_index >= read_floor -> serve()
  :: else -> reading = Captured
  fi
}

proctype Node(byte n) {
  do
  :: d_step { promised[n] == 1 -> promised[n] = 2 }
  :: d_step { vote(n, 1, 1) }
  :: d_step { vote(n, 1, 2) }
  :: d_step { vote(n, 2, 1) }
  :: d_step { vote(n, 2, 2) }
  :: d_step { elect(n, n % 3 + 1, 0) }
  :: d_step { elect(n, n % 3 + 1, applied_to) }
  :: d_step { MAY_APPLY(n, 1, 1) -> apply(1, 1) }
  :: d_step { MAY_APPLY(n, 1, 2) -> apply(1, 2) }
  :: d_step { MAY_APPLY(n, 2, 1) -> apply(2, 1) }
  :: d_step { MAY_APPLY(n, 2, 2) -> apply(2, 2) }
  :: d_step { reading == Idle && applied_to > 0 -> request(n, promised[n]) }
  :: d_step { reading == Idle && applied_to > 0 && !HAS(R2_promise_follows_read) -> request(n, 1) }

  /* The reader's acceptor is quarantined, because its disk was set back to before its last promise. */
  :: d_step { reading == Idle && applied_to > 0 && HAS(R2_acceptor_may_vote) -> request(n, 0) }
  :: d_step { reading == Idle && applied_to > 0 && !HAS(R2_acceptor_may_vote) -> request(n, 1) }
  :: d_step { reading == Captured && promised[n] <= read_ballot ->
      confirmers = confirmers | ONLY(n);
      if
      :: BY(R1_quorum_confirms, IS_QUORUM(confirmers)) -> serve()
      :: else
      fi
    }
  od
}

proctype Leader(byte b) {
  do
  :: d_step { ballots[b].chosen_to < SLOTS && IS_QUORUM(ballots[b].voters[ballots[b].chosen_to + 1]) ->
      ballots[b].chosen_to++;

      /* Every quorum now finds this batch, so the search forgets who has voted for it. */
      ballots[b].voters[ballots[b].chosen_to] = ONLY(1) | ONLY(2) | ONLY(3);
      ballots[b].forwarded_to = AHEAD(b)
    }
  :: d_step { ballots[b].is_elected && AHEAD(b) < SLOTS && BY(L6_forwarded_vote_is_durable, VOTED(b, b, AHEAD(b) + 1)) ->
      ballots[b].forwarded_to = AHEAD(b) + 1
    }
  :: d_step { ballots[b].is_elected && reading == Requested ->
      if
      :: NEEDS_NO_ROUND(b) ->
        read_index = READ_INDEX(R3_without_round, b);
        serve()
      :: else ->
        read_ballot = b;
        read_index = READ_INDEX(R3_with_round, b);
        if
        :: BY(R1_awaits_recovery, read_index >= ballots[b].recovered_to) -> capture()
        :: else -> reading = Recovering
        fi
      fi;
      reader_promise = 0
    }

  /* ReadIndexes.OnChosen takes the watermark, without the slots that were forwarded since the read arrived. */
  :: d_step { reading == Recovering && read_ballot == b && ballots[b].chosen_to >= ballots[b].recovered_to ->
      read_index = ballots[b].chosen_to;
      capture()
    }
  od
}

init {
  atomic {
    ballots[1].is_elected = true;
    ballots[1].batch[1] = 1;
    ballots[1].batch[2] = 1;
    run Node(1);
    run Node(2);
    run Node(3);
    run Leader(1);
    run Leader(2)
  }
}
