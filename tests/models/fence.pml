/*
 * The fence between a source and its replica; see docs/internals/models.md. With -DETCD=1 the source is an etcd, and with -DETCD=0 a
 * cluster of this store. Each process is a routine of node/Paxos.Replication.
 */
#include "rules.h"

#define TERMS 2
#ifndef WRITES
#define WRITES 1
#endif

/* Each rule has the property that fails without it, and the source with which it does. check.sh reads these lines. */
mtype = {
  fence_has_new_term,             /* one_primary ETCD=1 */
  lift_names_term,                /* one_primary ETCD=0 */
  source_has_no_timer,            /* one_primary ETCD=0 */
  undo_is_recorded_first,         /* one_primary ETCD=0 */
  undo_bars_promotion,            /* one_primary ETCD=0 */
  undo_bars_completion,           /* one_primary ETCD=0 */
  promotion_names_term,           /* one_primary ETCD=0 */
  fence_is_confirmed,             /* one_primary ETCD=0 */
  monitor_checks_alarm,           /* one_primary ETCD=1 */
  command_gives_up_broken_fence,  /* one_primary ETCD=1 */
  promotion_needs_recent_fence,   /* no_lost_write ETCD=1 */
  monitor_checks_revision,        /* no_lost_write ETCD=1 */
  revision_is_read_after_fence,   /* no_lost_write ETCD=1 */
  replica_drains,                 /* no_lost_write ETCD=0 */
  confirmed_revision_is_compared, /* no_lost_write ETCD=1 */
  owner_hides_no_lift,            /* no_lost_write ETCD=1 */
  source_ignores_old_terms,       /* stays_lifted ETCD=0 */
  early_lift_bars_fence,          /* stays_lifted ETCD=0 */
  fence_is_raised_once,           /* stays_lifted ETCD=1 */
  successor_only_looks,           /* stays_lifted ETCD=1 */
  takeover_ends_checks,           /* nothing_late ETCD=1 */
  raise_precedes_deadline,        /* nothing_late ETCD=1 */
  promotion_precedes_deadline,    /* nothing_late ETCD=0 */
  silence_is_no_stop,             /* etcd_is_stopped ETCD=1 */
  undo_awaits_source,             /* stays_promotable ETCD=1 */
  deadline_ends_fencing,          /* writes_resume ETCD=0 */
  deadline_ends_switchover,       /* writes_resume ETCD=1 */
  monitor_lifts_abandoned         /* writes_resume ETCD=1 */
};

mtype = { Streaming, Checking, Fencing, Fenced, Unfencing, Primary };
mtype = { Idle, Raising, Looking, Reading, Confirming, Draining, Completing };
mtype = { Nothing, Unseen, BeingProbed };

/* The safety properties. */
mtype = { one_primary, no_lost_write, stays_lifted, nothing_late, etcd_is_stopped, stays_promotable };

/* The source. Its fences are a set of terms: etcd's alarms, or the one term that has demoted a cluster of this store. */
bool is_running = true;
byte fences, source_term, source_revision;

/* The terms of all requests that were sent to it. Each may arrive at any time, and any number of times. */
byte raises, lifts;

/* The replica's replicated state, and the term of a promotion on its way into the log. */
mtype stage = Streaming;
byte term, revision, promotion;
bool is_switchover, is_overdue, is_recent;

/* What the feeder has in memory. A probe reads the revision first and the fences later. */
mtype step = Idle;
byte last_revision;
bool may_raise, has_seen_fence;
bool is_probing, probe_reviews, probe_began_fenced, probe_was_equal;

/* What no node knows. */
bool is_calm, was_lifted_by_hand, was_interrupted, is_retired;
byte executed_lifts;
mtype by_hand = Nothing;

#define source_writes (is_running && fences == 0)
#define holds_fence (stage == Fencing || stage == Fenced)
#define stands IN(fences, term)
#define is_complete (stands && revision == source_revision)
#define is_abandoned(t) (IN(fences, t) && (t < term || !holds_fence))
#define may_fail (!is_calm || !is_running)

/* The remaining risk, which the model leaves to the owner: a fence was lifted by hand a moment ago, and nobody could see that. */
#define may_promote (stage == Fenced && promotion == 0 && BY(owner_hides_no_lift, by_hand == Nothing))
#define trusts_fence (may_promote && BY(promotion_needs_recent_fence, is_recent))

/* Once the faults end, a cluster accepts writes, unless the owner keeps the source stopped or a complete fence waiting. */
#define is_settled (stage == Primary || source_writes || !is_running || (stage == Fenced && !is_switchover && is_complete))
ltl writes_resume { [] (is_calm -> <> [] is_settled) }

inline check_safety() {
  check(no_lost_write, stage != Primary || revision == source_revision);
  check(one_primary, stage != Primary || !source_writes)
}

inline receive_raise(t) {
  if
  :: ETCD -> fences = fences | ONLY(t)
  :: !ETCD && fences == 0 && BY(source_ignores_old_terms, t > source_term) ->
    check(stays_lifted, !IN(executed_lifts, t));
    fences = ONLY(t);
    source_term = t
  :: else
  fi
}

inline receive_lift(t) {
  if
  :: !ETCD && fences == 0 && t > source_term && HAS(early_lift_bars_fence) -> source_term = t
  :: else
  fi;
  fences = (HAS(lift_names_term) -> fences & ~ONLY(t) : 0);
  executed_lifts = (ETCD -> 0 : executed_lifts | ONLY(t));
  check_safety()
}

inline end_probe() {
  is_probing = false;
  probe_reviews = false;
  probe_began_fenced = false;
  probe_was_equal = false;
  by_hand = (by_hand == BeingProbed -> Unseen : by_hand)
}

inline restart_steps() {
  step = (stage == Fencing -> Raising : Idle);
  last_revision = 0
}

/* A command that completes the fence may still be on its way. The rest is cleared only to keep the search small. */
inline end_fence(next) {
  stage = next;
  step = (step == Completing -> Completing : Idle);
  last_revision = 0;
  may_raise = false;
  has_seen_fence = false;
  is_switchover = false;
  is_overdue = false;
  is_recent = false;
  was_lifted_by_hand = false;
  by_hand = Nothing;
  end_probe()
}

inline send_raise() {
  check(stays_lifted, !(was_lifted_by_hand && IN(raises, term)));
  check(nothing_late, !is_overdue);
  raises = raises | ONLY(term);
  may_raise = !HAS(fence_is_raised_once)
}

inline confirm(next) {
  if
  :: BY(fence_is_confirmed, stands) ->
    has_seen_fence = true;
    step = next
  :: else -> end_fence(Unfencing)
  fi
}

#define is_raising (step == Raising && BY(raise_precedes_deadline, !is_overdue))

active proctype FenceSteps() {
  do
  :: d_step { stage == Checking && step == Idle && is_running ->
      check(nothing_late, !was_interrupted);
      stage = Fencing;
      term = (HAS(fence_has_new_term) -> term + 1 : 1);
      may_raise = true;
      is_recent = true;
      restart_steps()
    }
  :: d_step { is_raising && may_raise && may_fail -> send_raise() }
  :: d_step { is_raising && may_raise && is_running ->
      send_raise();
      receive_raise(term);
      step = Reading
    }
  :: d_step { is_raising && !may_raise -> step = (HAS(revision_is_read_after_fence) -> Looking : Reading) }
  :: d_step { step == Looking && is_running -> confirm(Reading) }
  :: d_step { step == Reading && is_running ->
      last_revision = source_revision;
      step = Confirming
    }
  :: d_step { step == Confirming && is_running -> confirm(Draining) }
  :: d_step { step == Draining && BY(replica_drains, revision == last_revision) -> step = Completing }
  :: d_step { step == Draining && revision > last_revision -> end_fence(Unfencing) }
  :: d_step { step == Completing ->
      stage = (BY(undo_bars_completion, stage == Fencing) -> Fenced : stage);
      restart_steps()
    }
  :: d_step { stage == Fencing && step != Completing && !is_calm -> restart_steps() }
  od
}

#define is_broken ((HAS(monitor_checks_alarm) && !stands) || (HAS(monitor_checks_revision) && probe_began_fenced && !probe_was_equal))
#define lifts_abandoned(t) (HAS(monitor_lifts_abandoned) && stage != Primary && is_running && is_abandoned(t))

active proctype SourceMonitor() {
  do
  :: d_step { holds_fence && !is_probing && is_running ->
      is_probing = true;
      probe_began_fenced = (stage == Fenced);
      probe_reviews = (stage == Fenced || has_seen_fence);
      probe_was_equal = (revision == source_revision);
      by_hand = (by_hand == Unseen && stage == Fenced -> BeingProbed : by_hand)
    }
  :: d_step { is_probing && is_running && probe_reviews && is_broken -> end_fence(Unfencing) }
  :: d_step { is_probing && is_running && !(probe_reviews && is_broken) ->
      has_seen_fence = has_seen_fence || probe_reviews;
      is_recent = is_recent || probe_was_equal;
      by_hand = (by_hand == BeingProbed -> Nothing : by_hand);
      end_probe()
    }
  :: d_step { is_probing && may_fail -> end_probe() }
  :: d_step { lifts_abandoned(1) -> receive_lift(1) }
  :: d_step { lifts_abandoned(2) -> receive_lift(2) }
  od
}

#define is_source_ready (ETCD -> !is_running || !HAS(silence_is_no_stop) : has_seen_fence)

active proctype FenceKeeper() {
  do
  :: d_step { stage == Fencing && is_overdue && HAS(deadline_ends_fencing) -> end_fence(Unfencing) }
  :: d_step { is_switchover && trusts_fence && is_source_ready && BY(promotion_precedes_deadline, !is_overdue) ->
      check(nothing_late, !is_overdue);
      check(etcd_is_stopped, !ETCD || !is_running);
      promotion = term
    }
  :: d_step { stage == Fenced && is_switchover && is_overdue && HAS(deadline_ends_switchover) && BY(undo_awaits_source, is_running) ->
      check(stays_promotable, is_running);
      end_fence(Unfencing)
    }
  :: d_step { (stage == Unfencing || (holds_fence && !HAS(undo_is_recorded_first))) && !is_calm -> lifts = lifts | ONLY(term) }
  :: d_step { stage == Unfencing && is_running ->
      lifts = lifts | ONLY(term);
      receive_lift(term);
      stage = Streaming
    }
  od
}

/* What is certain to happen: the deadline passes, and a command reaches the log. */
active proctype Time() {
  do
  :: d_step { holds_fence && !is_overdue -> is_overdue = true }
  :: d_step { promotion != 0 ->
      if
      :: BY(promotion_names_term, promotion == term) && BY(undo_bars_promotion, stage == Fenced) -> end_fence(Primary)
      :: else
      fi;
      promotion = 0;
      check_safety()
    }
  od
}

/* What may happen or not. That includes the stream of changes, which can stall for ever. */
active proctype Environment() {
  do
  /* Applications, and the stream. */
  :: d_step { source_writes && source_revision < WRITES ->
      source_revision++;
      by_hand = (was_lifted_by_hand -> Unseen : by_hand);
      check_safety()
    }
  :: d_step { revision < source_revision && stage != Primary ->
      revision++;
      if
      :: stage == Fenced -> end_fence(Unfencing)
      :: else
      fi
    }

  /* The owner runs fence, switchover, or fence --undo. */
  :: d_step { stage == Streaming && term < TERMS -> stage = Checking }
  :: d_step { stage == Streaming && term < TERMS ->
      stage = Checking;
      is_switchover = true
    }
  :: d_step { stage == Checking -> end_fence(Streaming) }
  :: d_step { holds_fence -> end_fence(Unfencing) }

  /* The owner runs promote: the source responds, is silent, or is stopped for good at a confirmed revision. */
  :: d_step { stage == Fenced && is_running ->
      by_hand = Nothing;
      if
      :: !is_complete && HAS(command_gives_up_broken_fence) -> end_fence(Unfencing)
      :: is_complete && !ETCD -> promotion = term
      :: else
      fi
    }
  :: d_step { trusts_fence -> promotion = term }
  :: d_step { stage == Fenced && !is_running && BY(confirmed_revision_is_compared, revision == source_revision) ->
      promotion = term;
      is_retired = true
    }

  /* The owner clears etcd's alarms, or promotes the fenced source by force; but not once a promotion is under way. */
  :: d_step { is_running && fences != 0 && stage != Primary && !(stage == Fenced && promotion == term) ->
      fences = 0;
      was_lifted_by_hand = holds_fence;
      by_hand = (holds_fence -> Unseen : Nothing)
    }
  :: d_step { !is_retired ->
      is_running = !is_running;
      check_safety()
    }

  /* Late and repeated requests. */
  :: d_step { is_running && IN(raises, 1) -> receive_raise(1) }
  :: d_step { is_running && IN(raises, 2) -> receive_raise(2) }
  :: d_step { is_running && IN(lifts, 1) -> receive_lift(1) }
  :: d_step { is_running && IN(lifts, 2) -> receive_lift(2) }
  :: d_step { !HAS(source_has_no_timer) && is_overdue -> fences = 0 }

  /* Three minutes pass without a probe. */
  :: d_step { holds_fence ->
      end_probe();
      is_recent = false;
      by_hand = Nothing
    }

  /* The feeder is replaced, or returns. The new epoch voids its commands, except for a promotion. */
  :: d_step { stage == Checking && !HAS(takeover_ends_checks) -> was_interrupted = true }
  :: d_step { holds_fence ->
      may_raise = !HAS(successor_only_looks);
      has_seen_fence = false;
      end_probe();
      restart_steps()
    }
  :: break
  od;
  atomic {
    is_calm = true;
    raises = 0;
    lifts = 0
  }

  /* Without this cycle, Spin's search for fair cycles would overlook a state in which all routines are blocked. */
  do
  :: is_calm
  od
}
