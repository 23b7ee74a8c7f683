/*
 * Who is the primary of a pair; see docs/internals/models.md. A call and its effects are one step, except that the end of a wait may be on
 * its way for any time. The rules are those of node/Paxos.Replication/PairRules.cs, PartnerWait.cs and PromotionPlans.cs.
 */
#include "rules.h"

/* How many promotions, new clusters and disks that go back there are in all. */
#ifndef EVENTS
#define EVENTS 2
#endif

#define NOBODY 2
#define THIRD 99

/* Each rule has the property that fails without it. check.sh reads these lines. */
mtype = {
  standby_is_recorded,            /* no_replaced_write */
  other_name_is_refused,          /* no_replaced_write */
  new_standby_takes_place,        /* no_needless_wait */
  higher_term_wins,               /* one_writer */
  waiting_term_counts,            /* last_choice_wins */
  term_is_from_clock,             /* last_choice_wins */
  term_is_above_known,            /* last_choice_wins */
  forget_takes_term,              /* last_choice_wins */
  winner_jumps,                   /* revision_rises */
  start_waits,                    /* no_replaced_write */
  survivor_waits,                 /* no_replaced_write */
  start_voids_calls,              /* no_replaced_write */
  either_call_counts,             /* no_needless_wait */
  restored_cluster_yields,        /* no_restored_write */
  term_does_not_yield,            /* stranger_stops_nobody */
  force_is_refused                /* no_force_beside_primary */
};

mtype = { no_replaced_write, no_needless_wait, one_writer, last_choice_wins, revision_rises };
mtype = { no_restored_write, stranger_stops_nobody, no_force_beside_primary, Primary, New, Standby, Superseded };

/* A cluster's replicated state. Lineage 0 is that of a cluster without a term. true_partner is what the record should be. */
typedef Disk {
  mtype mode;
  bool waits;
  byte id, source, partner, true_partner, lineage, term, holder, known_term, revision
};

Disk disk[2];
Disk copy;
byte copied = NOBODY;
byte events, ids = 2;
short skew[2];

/* Bit masks of sites: which run, which have replica-of, and to which the end of a wait is on its way. */
byte running = 3, naming, released;

/* What no node knows: the owner's last choice, the site whose promotion the other has not learnt of, and which sites were replaced. */
byte chosen = 0, unseen = NOBODY, replaced, ran_on;

#define other(c) (1 - (c))
#define add(set, c) set = set | ONLY(c)
#define remove(set, c) set = set & ~ONLY(c)
#define higher(a, b) ((a) > (b) -> (a) : (b))
#define clock(c) (20 + 3 * events + skew[c])
#define is_primary(c) (disk[c].mode == Primary)
#define writes(c) (is_primary(c) && IN(running, c) && !disk[c].waits)
#define are_related (disk[0].lineage != 0 && disk[0].lineage == disk[1].lineage)
#define is_later(a, b) (disk[a].term > disk[b].term || (disk[a].term == disk[b].term && disk[a].holder > disk[b].holder))
#define outranks(a, b) (are_related && disk[a].mode != Superseded && is_later(a, b))
#define follows(a, b) (!is_primary(a) && disk[a].source == disk[b].id)
#define is_namesake(a, b) (disk[b].partner != THIRD && disk[a].mode == New && HAS(new_standby_takes_place))
#define admits(b, a) (disk[b].partner == 0 || disk[b].partner == disk[a].id || is_namesake(a, b))
#define takes_standby(b) (is_primary(b) && !(disk[b].waits && disk[b].lineage == 0))
#define may_call(c) (running == 3 && IN(naming, c))
#define may_happen (events < EVENTS)

inline assign(to, from) {
  to.mode = from.mode;
  to.waits = from.waits;
  to.id = from.id;
  to.source = from.source;
  to.partner = from.partner;
  to.true_partner = from.true_partner;
  to.known_term = from.known_term;
  assign_history(to, from)
}

inline assign_history(to, from) {
  to.lineage = from.lineage;
  to.term = from.term;
  to.holder = from.holder;
  to.revision = from.revision
}

inline take_term(c) {
  disk[c].term = (HAS(term_is_above_known) -> higher(disk[c].term, disk[c].known_term) + 1 : 0);
  disk[c].term = higher(disk[c].term, (HAS(term_is_from_clock) -> clock(c) : 0));
  disk[c].holder = disk[c].id;
  disk[c].lineage = (disk[c].lineage == 0 -> disk[c].id : disk[c].lineage)
}

/* Only the clocks order a choice after one of which its cluster does not know. */
inline choose(c) {
  chosen = (chosen != NOBODY && (unseen != other(c) || skew[c] >= skew[other(c)]) -> c : NOBODY);
  unseen = c;
  remove(replaced, c);
  if
  :: disk[other(c)].true_partner == disk[c].id -> add(replaced, other(c))
  :: else
  fi;
  ran_on = running & ONLY(other(c))
}

inline promote(c) {
  events++;
  take_term(c);
  disk[c].mode = Primary;
  disk[c].waits = false;
  disk[c].known_term = 0;
  disk[c].partner = (HAS(survivor_waits) -> disk[c].partner : 0);
  remove(released, c)
}

/* A site's disks no longer show what the owner has chosen. */
inline change_disks(c) {
  events++;
  chosen = NOBODY;
  replaced = 0;
  remove(released, c)
}

inline discard(c, new_mode) {
  disk[c].mode = new_mode;
  disk[c].waits = false;
  disk[c].source = 0;
  disk[c].partner = 0;
  disk[c].true_partner = 0;
  disk[c].lineage = 0;
  disk[c].term = 0;
  disk[c].holder = 0;
  disk[c].known_term = 0;
  disk[c].revision = 0
}

inline supersede(old, winner) {
  check(last_choice_wins, chosen != old);
  disk[old].mode = Superseded;
  disk[old].waits = false;
  disk[old].source = disk[winner].id;
  disk[old].known_term = disk[winner].term;
  remove(released, old);
  remove(replaced, winner);
  unseen = NOBODY
}

/* Rule 1. The copy is one step with the record, because it follows only on that. */
inline record(p, s) {
  if
  :: disk[p].lineage == 0 ->
    disk[p].lineage = disk[p].id;
    disk[p].term = 1;
    disk[p].holder = disk[p].id
  :: else
  fi;
  disk[p].partner = (HAS(standby_is_recorded) -> disk[s].id : 0);
  disk[p].true_partner = disk[s].id;
  disk[s].mode = Standby;
  disk[s].source = disk[p].id;
  disk[s].partner = disk[p].id;
  disk[s].true_partner = disk[p].id;
  assign_history(disk[s], disk[p]);
  unseen = NOBODY
}

/* What a primary does when it has met the other cluster. */
inline decide(p, met, is_caller) {
  if
  :: is_primary(p) && HAS(higher_term_wins) && outranks(met, p) && (HAS(waiting_term_counts) || !disk[met].waits) -> supersede(p, met)
  :: is_primary(p) && !HAS(waiting_term_counts) && disk[p].waits && are_related && writes(met) && !outranks(met, p) -> supersede(p, met)
  :: else
  fi;
  if
  :: takes_standby(p) && (disk[met].mode == Standby && follows(met, p) || disk[met].mode == New && !is_caller) && admits(p, met) ->
    record(p, met)
  :: is_primary(p) && disk[met].mode == Superseded && follows(met, p) && HAS(winner_jumps) ->
    disk[p].revision = higher(disk[p].revision, disk[met].revision + 1)
  :: else
  fi;
  if
  :: is_primary(p) && disk[p].waits && follows(met, p) && disk[p].partner == disk[met].id && (is_caller || HAS(either_call_counts)) ->
    add(released, p)
  :: else
  fi
}

#define is_stuck(p) (is_primary(p) && disk[p].waits && !IN(released, p))
#define should_go_on(p, o, is_caller) \
  (disk[p].true_partner != THIRD && disk[p].true_partner != 0 \
    && (follows(o, p) && disk[p].true_partner == disk[o].id || disk[o].mode == New && !is_caller))
#define is_below(p, o) (is_primary(p) && disk[o].mode == Superseded && follows(o, p) && disk[p].revision <= disk[o].revision)

/* The caller applies the rules to both, until nothing is left to do. */
inline call(c, o) {
  decide(c, o, true);
  decide(o, c, false);
  decide(c, o, true);
  if
  :: writes(c) && writes(o) && !are_related && (disk[c].lineage == 0 -> HAS(restored_cluster_yields) : !HAS(term_does_not_yield)) ->
    check(stranger_stops_nobody, disk[c].lineage == 0);
    disk[c].waits = true
  :: else
  fi;
  check(no_restored_write, !(writes(c) && writes(o) && disk[c].lineage == 0));
  check(one_writer, !(is_primary(c) && is_primary(o) && are_related));
  check(no_needless_wait, !(is_stuck(c) && should_go_on(c, o, true)) && !(is_stuck(o) && should_go_on(o, c, false)));
  check(revision_rises, !is_below(c, o) && !is_below(o, c))
}

#define may_force(c) (may_happen && IN(running, c) && disk[c].mode != New && !writes(c))
#define is_switchable(c, o) (may_call(c) && disk[c].mode == Standby && follows(c, o) && writes(o) && disk[o].partner == disk[c].id)

inline fail_over(c) {
  promote(c);
  disk[c].revision = higher(clock(c), disk[c].revision + 1);
  choose(c)
}

proctype Site(byte c; byte o) {
  do
  /* Applications. */
  :: d_step { writes(c) -> check(no_replaced_write, !IN(replaced, c) || IN(ran_on, c)) }

  /* All nodes stop, and start with or without replica-of. A standby keeps the setting. */
  :: d_step { IN(running, c) ->
      remove(running, c);
      remove(ran_on, c)
    }
  :: d_step { !IN(running, c) && is_primary(c) -> naming = naming ^ ONLY(c) }
  :: d_step { !IN(running, c) ->
      add(running, c);
      naming = (is_primary(c) -> naming : naming | ONLY(c));
      released = (HAS(start_voids_calls) -> released & ~ONLY(c) : released);
      disk[c].waits = is_primary(c) && (disk[c].partner != 0 -> HAS(start_waits) || disk[c].waits : disk[c].waits && IN(naming, c))
    }

  :: d_step { may_call(c) -> call(c, o) }
  :: d_step { IN(released, c) && IN(running, c) ->
      remove(released, c);
      disk[c].waits = false
    }

  /* A third cluster of another name, which is never promoted, calls as a standby. */
  :: d_step { IN(running, c) && is_primary(c) && disk[c].lineage != 0 && (disk[c].partner % THIRD == 0 || !HAS(other_name_is_refused)) ->
      disk[c].true_partner = (disk[c].true_partner == 0 -> THIRD : disk[c].true_partner);
      disk[c].partner = THIRD;
      disk[c].waits = false
    }

  /* The owner switches over, fails over while the other site is silent or responds, forgets, and copies again. */
  :: d_step { may_happen && is_switchable(c, o) && !outranks(c, o) ->
      assign_history(disk[c], disk[o]);
      disk[o].mode = Standby;
      disk[o].source = disk[c].id;
      promote(c);
      chosen = c;
      unseen = c;
      replaced = 0
    }
  :: d_step { may_force(c) -> fail_over(c) }
  :: d_step { may_force(c) && may_call(c) && BY(force_is_refused, !writes(o)) ->
      check(no_force_beside_primary, !writes(o));
      fail_over(c)
    }
  :: d_step { may_happen && IN(running, c) && is_primary(c) && disk[c].partner != 0 ->
      events++;
      if
      :: HAS(forget_takes_term) -> take_term(c)
      :: else
      fi;
      disk[c].partner = 0;
      disk[c].true_partner = 0;
      disk[c].waits = false;
      remove(released, c);
      choose(c)
    }
  :: d_step { may_call(c) && !writes(c) && disk[c].mode != New && writes(o) ->
      discard(c, New);
      chosen = (chosen == o -> o : NOBODY);
      remove(released, c);
      replaced = 0
    }

  /* The site gets empty folders, and is to copy the other one, or is restored. */
  :: d_step { may_happen && !IN(running, c) ->
      change_disks(c);
      ids++;
      disk[c].id = ids;
      discard(c, New)
    }
  :: d_step { may_happen && !IN(running, c) ->
      change_disks(c);
      ids++;
      disk[c].id = ids;
      discard(c, Primary);
      disk[c].revision = clock(c)
    }

  /* All its disks are copied, and go back to that copy. */
  :: d_step { may_happen && copied == NOBODY ->
      assign(copy, disk[c]);
      copied = c
    }
  :: d_step { may_happen && copied == c && !IN(running, c) ->
      change_disks(c);
      assign(disk[c], copy)
    }
  od
}

/* The first site is a primary that has never had a standby. The second one's clock is right, far ahead or far behind. */
init {
  atomic {
    disk[0].mode = Primary;
    disk[0].id = 1;
    disk[1].mode = New;
    disk[1].id = 2;
    naming = ONLY(1);
    if
    :: skew[1] = 0
    :: skew[1] = 18
    :: skew[1] = -18
    fi;
    run Site(0, 1);
    run Site(1, 0)
  }
}
